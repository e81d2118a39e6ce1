/** Waits on a clock. A `background` wait does not keep the process alive. */
import type { Clock } from '../clock.js'
import { type AbortSignalLike, onAbort } from './abort-signal.js'

export interface Wait<Value = void> {
  /** Resolves with undefined after the delay, or when the signal fires. */
  readonly ended: Promise<Value | undefined>
  /** Ends the wait early, and cancels its timer. It does nothing after the end. */
  readonly end: (value: Value | Promise<Value> | undefined) => void
}

export function startWait<Value = void>(
  clock: Clock,
  delayMs: number,
  signal?: AbortSignalLike,
  kind?: 'background',
): Wait<Value> {
  const { promise: ended, resolve } = Promise.withResolvers<Value | undefined>()
  if (signal?.aborted) {
    resolve(undefined)
    return { ended, end: resolve }
  }
  const stopTimer = clock.setTimer(() => end(undefined), delayMs, kind)
  const stopListening = signal && onAbort(signal, () => end(undefined))
  function end(value: Value | Promise<Value> | undefined): void {
    stopTimer()
    stopListening?.()
    resolve(value)
  }
  return { ended, end }
}

/** Resolves after the delay, or when the signal fires. */
export function pause(
  clock: Clock,
  delayMs: number,
  signal?: AbortSignalLike,
  kind?: 'background',
): Promise<void> {
  return startWait(clock, delayMs, signal, kind).ended
}

/** Settles as the promise does, or resolves with undefined if that takes longer than `timeoutMs`. */
export function inTime<Value>(
  clock: Clock,
  timeoutMs: number,
  pending: Promise<Value>,
  kind?: 'background',
): Promise<Value | undefined> {
  const { ended, end } = startWait<Value>(clock, timeoutMs, undefined, kind)
  pending.then(end, () => end(pending))
  return ended
}
