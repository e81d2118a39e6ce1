/** The calls of `idle` of a consumer on a server. Each asks again until the server says yes. */
import type { AbortSignalLike } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { abortedError } from '@goethe/core/internal/basics'

export class IdlePolls {
  readonly #ending = new AbortController()

  /** `ask` makes one request, which the signal ends. */
  async wait(
    ask: (signal: AbortSignalLike) => Promise<boolean>,
    signal: AbortSignalLike | undefined,
  ): Promise<void> {
    const ended = this.#ending.signal
    const asking = new AbortController()
    const stop = (): void => asking.abort()
    const stops = [onAbort(ended, stop), signal && onAbort(signal, stop)]
    const throwIfClosedOrAborted = (): void => {
      if (ended.aborted) throw ended.reason as Error
      if (signal?.aborted) throw abortedError(signal)
    }
    try {
      do throwIfClosedOrAborted()
      while (!(await ask(asking.signal)))
    } catch (error) {
      throwIfClosedOrAborted()
      throw error
    } finally {
      for (const stopListening of stops) stopListening?.()
    }
  }

  /** Rejects the present calls and all later ones. The first error counts. */
  end(error: Error): void {
    this.#ending.abort(error)
  }
}
