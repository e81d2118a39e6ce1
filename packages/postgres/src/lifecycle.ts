import { closedError } from '@goethe/core/internal/basics'

/** Tells whether the log is open, and ends its parts when it closes. */
export class Lifecycle {
  readonly #enders = new Set<() => unknown>()
  #isClosed = false
  #retentionEndMs = 0

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** True once the log is closed, except during its last run of retention. */
  get stopsRetention(): boolean {
    return this.#isClosed && performance.now() >= this.#retentionEndMs
  }

  allowRetention(durationMs: number): void {
    this.#retentionEndMs = performance.now() + durationMs
  }

  assertOpen(): void {
    if (this.#isClosed) throw closedError()
  }

  /** For reads that go on while the last run of retention lasts. */
  ofRetention(): Lifecycle {
    const own = new Lifecycle()
    own.assertOpen = () => {
      if (this.stopsRetention) throw closedError()
    }
    return own
  }

  /** Closing calls `end` and waits for it; `end` may still use the database. The returned function unregisters it. */
  onClose(end: () => unknown): () => void {
    this.#enders.add(end)
    return () => this.#enders.delete(end)
  }

  /** Runs work of several statements, for which closing waits. Rejects if the log is closed. */
  async finish<Result>(work: () => Promise<Result>): Promise<Result> {
    this.assertOpen()
    const running = work()
    const forget = this.onClose(() => running)
    try {
      return await running
    } finally {
      forget()
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.allSettled([...this.#enders].map(async (end) => end()))
  }
}
