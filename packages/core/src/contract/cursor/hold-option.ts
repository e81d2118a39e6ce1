/** What the option `hold` of a cursor or a consumer asks for, and what that changes in a stored cursor. */
import type { ConsumerOptions } from '../api/consumer-api.js'
import type { CursorOptions } from '../api/cursor-api.js'
import { checkBoolean } from '../arguments/arguments.js'
import { describeValue } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import type { StoredHold } from '../format/cursor-record.js'

/** Undefined leaves the stored hold as it is. */
export type WantedHold = CursorOptions['hold']

const unchanged = Symbol.for('goethe.unchangedHold')

/** Options for a worker that neither sets nor releases a hold. They work only in the process of the log. */
export const withoutDefaultHold = { hold: unchanged } as unknown as Pick<ConsumerOptions, 'hold'>

export function checkConsumerHold(hold: unknown): WantedHold {
  if (hold === unchanged) return undefined
  return hold === undefined ? 'bounded' : checkBoolean('hold', hold)
}

export function checkCursorHold(hold: unknown): void {
  if (hold === undefined || hold === 'bounded' || typeof hold === 'boolean') return
  throw new ArgumentError(`'hold' must be true, false or 'bounded'; got ${describeValue(hold)}`)
}

/** The stored hold after a call with this option. A bounded hold never replaces one without bounds. */
export function changedHold({ hold, boundedHold }: StoredHold, wanted: WantedHold): StoredHold {
  if (wanted === undefined) return { hold, boundedHold }
  if (wanted === 'bounded' && !hold) return { hold, boundedHold: true }
  return {
    hold: wanted !== false,
    boundedHold: undefined,
    releasedHold: wanted === false || undefined,
  }
}

/** The stronger hold of several cursors. */
export function strongestHold(holds: readonly StoredHold[]): StoredHold {
  const isBounded = holds.some(({ boundedHold }) => boundedHold)
  return changedHold({ hold: holds.some(({ hold }) => hold) }, isBounded ? 'bounded' : undefined)
}

/** The option as requests carry it. */
export function holdFields(wanted: WantedHold): { hold?: boolean; boundedHold?: true } {
  if (wanted === undefined) return {}
  return wanted === 'bounded' ? { boundedHold: true } : { hold: wanted }
}

/** The reverse of `holdFields`. */
export function wantedHold(
  hold: boolean | undefined,
  boundedHold: boolean | undefined,
): WantedHold {
  return hold ?? (boundedHold ? 'bounded' : undefined)
}
