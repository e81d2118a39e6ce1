/** A lock for each key, so that the reports of one projection are stored one at a time, in the order of their calls. */
import { type AbortSignalLike, onAbort } from '../api/abort-signal.js'
import { abortedError } from '../errors.js'

export class ReportTurns {
  /** A key has an entry only while one of its tasks runs. */
  readonly #waiting = new Map<string, Set<() => void>>()

  /** Starts the task at once if the lock is free. */
  async run(
    key: string,
    signal: AbortSignalLike | undefined,
    task: () => Promise<void>,
  ): Promise<void> {
    if (signal?.aborted) throw abortedError(signal)
    const waiting = this.#waiting.get(key) ?? new Set()
    if (this.#waiting.has(key)) await waitIn(waiting, signal)
    else this.#waiting.set(key, waiting)
    try {
      await task()
    } finally {
      const [next] = waiting
      if (next === undefined) this.#waiting.delete(key)
      else next()
    }
  }
}

function waitIn(waiting: Set<() => void>, signal: AbortSignalLike | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const leave = (): void => {
      waiting.delete(leave)
      stopListening?.()
      resolve()
    }
    const stopListening =
      signal &&
      onAbort(signal, () => {
        waiting.delete(leave)
        reject(abortedError(signal))
      })
    waiting.add(leave)
  })
}
