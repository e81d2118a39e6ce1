/** Waits for new events of a stream and for changes of its state, whichever comes first. */
import type { AbortSignalLike, Clock, LogEvent } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { stateTopicOf } from './stream-topics.js'

export interface WatchOptions {
  readonly clock: Clock
  /** How long `next` waits at most. */
  readonly quietMs: number
  readonly signal: AbortSignalLike
}

type Batches = AsyncIterableIterator<LogEvent[]>

export class StreamWatch {
  readonly #options: WatchOptions
  readonly #events: Batches
  readonly #changes: Batches
  /** True while a call of `next` on that reader is in flight. */
  #isReadingEvents = false
  #isReadingChanges = false
  #arrived: LogEvent[] | undefined
  #hasChanged = false
  #failure: { readonly error: unknown } | undefined
  #wake = (): void => undefined

  /** Watches what comes after these ids of the stream's topic and of its state topic. */
  constructor(
    log: StreamLog,
    topic: string,
    after: { readonly event: bigint; readonly change: bigint },
    options: WatchOptions,
  ) {
    const { signal } = options
    const follow = (watched: string, id: bigint): Batches => {
      // Only the latest state counts.
      const skipTrimmed = watched !== topic
      return log
        .read(literally(watched), { from: { after: id }, follow: true, skipTrimmed, signal })
        .batches()
    }
    this.#options = options
    this.#events = follow(topic, after.event)
    this.#changes = follow(stateTopicOf(topic), after.change)
  }

  /**
   * Resolves with new events, with 'changed' if the state has changed, or with 'quiet'. Rejects as
   * the reader of a topic does.
   */
  async next(): Promise<LogEvent[] | 'changed' | 'quiet'> {
    this.#startReads()
    if (!this.#hasNews) await this.#waitForNews()
    if (this.#failure !== undefined) throw this.#failure.error
    const arrived = this.#arrived
    if (arrived !== undefined) {
      this.#arrived = undefined
      return arrived
    }
    if (!this.#hasChanged) return 'quiet'
    this.#hasChanged = false
    return 'changed'
  }

  async close(): Promise<void> {
    await Promise.all([this.#events.return?.(), this.#changes.return?.()])
  }

  get #hasNews(): boolean {
    return this.#arrived !== undefined || this.#hasChanged || this.#failure !== undefined
  }

  #startReads(): void {
    if (!this.#isReadingEvents && this.#arrived === undefined) {
      this.#isReadingEvents = true
      this.#take(this.#events, (events) => {
        this.#isReadingEvents = false
        this.#arrived = events
      })
    }
    if (!this.#isReadingChanges && !this.#hasChanged) {
      this.#isReadingChanges = true
      this.#take(this.#changes, () => {
        this.#isReadingChanges = false
        this.#hasChanged = true
      })
    }
  }

  #take(batches: Batches, onBatch: (events: LogEvent[]) => void): void {
    const taken = batches.next().then(
      (result) => {
        // A reader that follows only ends when it is closed.
        if (result.done !== true) onBatch(result.value)
      },
      (error: unknown) => {
        this.#failure = { error }
      },
    )
    void taken.then(() => {
      this.#wake()
    })
  }

  async #waitForNews(): Promise<void> {
    const { clock, quietMs } = this.#options
    const { ended, end } = startWait(clock, quietMs)
    this.#wake = end
    await ended
  }
}
