/** Identifies a cursor or a consumer. `topic` is the one string that stands for its topic, prefix or list of topics. */
export interface CursorName {
  readonly topic: string
  readonly consumer: string
}

export function keyOf({ topic, consumer }: CursorName): string {
  return `${topic}:${consumer}`
}
