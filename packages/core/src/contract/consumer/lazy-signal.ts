import type { RuntimeAbortSignal } from '../api/abort-signal.js'

// Every runtime has it, but TypeScript declares it only with the DOM or Node.js types.
declare const AbortController: new () => Controller

interface Controller {
  readonly signal: RuntimeAbortSignal
  abort(reason: unknown): void
}

/** Creates its signal when the program first reads it, because an AbortSignal costs more than a whole delivery. */
export class LazySignal {
  #controller: Controller | undefined
  #reason: unknown

  get signal(): RuntimeAbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController()
      if (this.#reason === undefined) this.onSignalRead?.()
      else this.#controller.abort(this.#reason)
    }
    return this.#controller.signal
  }

  get isAborted(): boolean {
    return this.#reason !== undefined
  }

  /** Only the first reason counts. The program's listeners run during this call. */
  abort(reason: unknown): void {
    this.#reason ??= reason
    this.#controller?.abort(this.#reason)
  }

  /** Called when the program first reads the signal, unless that has aborted. */
  protected onSignalRead?(): void
}
