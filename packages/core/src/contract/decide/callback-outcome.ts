/** Waits for an async callback, but not for ever: other decisions wait behind it. */
import { type AbortSignalLike, onAbort } from '../api/abort-signal.js'
import type { Clock } from '../clock.js'
import { GoetheError, abortedError } from '../errors.js'

/** What a callback has returned or thrown. */
export type Outcome<Value> = { readonly value: Value } | { readonly error: unknown }

/** Rejects only with GOETHE_LIMIT and GOETHE_ABORTED. A later outcome is then ignored. */
export function outcomeInTime<Value>(
  pending: PromiseLike<Value>,
  clock: Clock,
  timeoutMs: number,
  signal: AbortSignalLike | undefined,
): Promise<Outcome<Value>> {
  let stopTimer: (() => void) | undefined
  let stopListening: (() => void) | undefined
  return new Promise<Outcome<Value>>((resolve, reject) => {
    pending.then(
      (value) => resolve({ value }),
      (error: unknown) => resolve({ error }),
    )
    if (signal?.aborted) throw abortedError(signal)
    stopListening = signal && onAbort(signal, () => reject(abortedError(signal)))
    stopTimer = clock.setTimer(() => reject(tooSlow(timeoutMs)), timeoutMs)
  }).finally(() => {
    stopTimer?.()
    stopListening?.()
  })
}

function tooSlow(timeoutMs: number): GoetheError {
  return new GoetheError(
    'GOETHE_LIMIT',
    `The callback of decide() did not end within ${timeoutMs} ms (timeoutMs), so its events are not ` +
      'appended. If it calls decide() on the same query, it waits for itself',
  )
}
