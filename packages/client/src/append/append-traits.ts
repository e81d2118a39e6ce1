/** What both clients must know of an append before they batch, order or repeat it. */
import type { AppendPart } from '@goethe/core/internal/append'

type Named = Pick<AppendPart, 'producer' | 'idempotency' | 'keys'>

/**
 * True if the log recognizes a repetition of the call, by a producer, an idempotency key or the keys of its events. If the
 * caller has named those, the client adds no producer, and passes `count` and `repeated` on as they are.
 */
export function isRepeatable(first: Named & { also?: readonly Named[] | undefined }): boolean {
  if ((first.producer ?? first.idempotency ?? first.keys) !== undefined) return true
  // The first part may only schedule events.
  return first.also?.some(({ keys }) => keys !== undefined) === true
}

export function hasTime({ time, times }: Pick<AppendPart, 'time' | 'times'>): boolean {
  return time !== undefined || times !== undefined
}
