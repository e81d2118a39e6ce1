/** The position of a scheduled event: its time and its order as digits of a fixed width, a colon, and its name. */

const timeDigits = 14
const orderDigits = 16

export interface WaitingTime {
  /** UNIX milliseconds. */
  readonly atMs: number
  /** Among events with the same time, those with a lower number were scheduled earlier. */
  readonly order: number
}

/** Topic and key as one text. A topic has no colon. */
export function waitingName(topic: string, key: string): string {
  return `${topic}:${key}`
}

export function partsOfName(name: string): { topic: string; key: string } {
  const at = name.indexOf(':')
  return { topic: name.slice(0, at), key: name.slice(at + 1) }
}

export function positionOf(name: string, { atMs, order }: WaitingTime): string {
  const time = String(atMs).padStart(timeDigits, '0')
  return `${time}${String(order).padStart(orderDigits, '0')}:${name}`
}

export function isWaitingPosition(value: unknown): boolean {
  return typeof value === 'string' && /^\d{30}:.{1,511}$/s.test(value)
}

export function timeOfPosition(position: string): WaitingTime {
  return {
    atMs: Number(position.slice(0, timeDigits)) || 0,
    order: Number(position.slice(timeDigits, timeDigits + orderDigits)) || 0,
  }
}

export function nameOfPosition(position: string): string {
  return position.slice(timeDigits + orderDigits + 1)
}
