import type { RuntimeAbortSignal } from '../api/abort-signal.js'

// Every runtime has it, but TypeScript declares it only with the DOM or Node.js types.
declare const AbortController: new () => Controller

interface Controller {
  readonly signal: RuntimeAbortSignal
  abort(reason: unknown): void
}

type Listener = (reason: unknown) => void

interface SignalSource {
  readonly signal: RuntimeAbortSignal
}

/** Creates its signal when the program first reads it, because an AbortSignal costs more than a whole delivery. */
export class LazySignal {
  #controller: Controller | undefined
  #reason: unknown
  #listeners: Set<Listener> | undefined
  #isWatched = false

  /**
   * Listens to the signal of `source` without creating it, if that is possible. Returns a function that ends this. If the
   * signal has aborted, it calls the listener at once.
   */
  static listen(source: SignalSource, listener: Listener): () => void {
    if (#reason in source) {
      source.#watch()
      if (source.isAborted) listener(source.#reason)
      else (source.#listeners ??= new Set()).add(listener)
      return () => void source.#listeners?.delete(listener)
    }
    const { signal } = source
    const onAbort = (): void => listener(signal.reason)
    if (signal.aborted) onAbort()
    else signal.addEventListener('abort', onAbort)
    return () => signal.removeEventListener('abort', onAbort)
  }

  /** Why the signal of `source` has aborted, or undefined. Like `listen`, it counts as a read of that signal. */
  static reasonOf(source: SignalSource): unknown {
    if (!(#reason in source)) return source.signal.reason
    source.#watch()
    return source.#reason
  }

  get signal(): RuntimeAbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController()
      if (this.#reason === undefined) this.#watch()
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
    const listeners = this.#listeners
    if (listeners === undefined) return
    this.#listeners = undefined
    for (const listener of listeners) listener(this.#reason)
  }

  /** Called when the program first reads the signal, unless that has aborted. */
  protected onSignalRead?(): void

  #watch(): void {
    if (this.#isWatched || this.#reason !== undefined) return
    this.#isWatched = true
    this.onSignalRead?.()
  }
}
