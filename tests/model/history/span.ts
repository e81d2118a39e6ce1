/**
 * When a call began and ended, by a counter. The call took effect at some moment in between. So a later
 * call must see the effect, an earlier one must not, and an overlapping one may.
 */
export interface Span {
  begun: number
  /** Infinity while the call runs, and if nobody knows whether it took effect. */
  ended: number
}

export const never: Readonly<Span> = { begun: Infinity, ended: Infinity }

export function isBefore(first: Span, second: Span): boolean {
  return first.ended < second.begun
}

export function mayBeBefore(first: Span, second: Span): boolean {
  return first.begun < second.ended
}

export function overlap(one: Span, other: Span): boolean {
  return mayBeBefore(one, other) && mayBeBefore(other, one)
}
