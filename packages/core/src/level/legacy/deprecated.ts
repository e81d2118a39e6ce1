/** Released functions that Goethe itself does not call. */
import { pendingErasureOfAll } from '../store/copied-entries.js'
import type { StoreEntry } from '../store/store-scan.js'
import { timeOfText } from '../../contract/text/date-text.js'
import { durationOfText } from '../../contract/text/duration-text.js'

/**
 * Parses a date or a year, rounded down to the millisecond; undefined for any other text.
 * @deprecated Use `timeOfText`, which keeps the nanoseconds and explains parse errors.
 */
export function dateOfText(text: string): Date | undefined {
  const time = timeOfText(/^\d{4}$/.test(text) ? `${text}-01` : text)
  if ('expected' in time) return undefined
  const belowMs = ((time.value % 1_000_000n) + 1_000_000n) % 1_000_000n
  return new Date(Number((time.value - belowMs) / 1_000_000n))
}

/**
 * Parses a duration into milliseconds; undefined for any other text.
 * @deprecated Use `durationOfText`, which explains parse errors.
 */
export function durationMsOfText(text: string): number | undefined {
  const duration = durationOfText(text)
  return 'value' in duration ? duration.value : undefined
}

/** @deprecated Goethe no longer calls it. The result is a pending erasure of all events, whatever the keys are. */
export function obligationForBlocks(_keys: readonly Uint8Array[]): StoreEntry {
  return pendingErasureOfAll()
}
