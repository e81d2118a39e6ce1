/** A cursor or a consumer. `topic` is the name of its topics. */
export interface CursorName {
  readonly topic: string
  readonly consumer: string
}

export function keyOf({ topic, consumer }: CursorName): string {
  return `${topic}:${consumer}`
}
