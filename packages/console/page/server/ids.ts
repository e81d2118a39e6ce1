import { dateOf } from '@goethe/core/internal/basics'

/** An id or a time as a position. With fewer digits, the server would read it as a sequence. */
export function idText(id: bigint | string): string {
  if (typeof id === 'bigint' && id < 0n) return dateOf(id).toISOString()
  return String(id).padStart(17, '0')
}

/** The time at which an event with this id was appended. */
export function timeOfId(id: string): string {
  return dateOf(BigInt(id)).toISOString()
}
