/** Enforces retention periodically: trims the oldest events that exceed a limit. */
import type { Retention, TrimResult } from '../api/topic-api.js'
import type { Clock } from '../clock.js'
import { queueBytesPerPayload } from '../limits.js'
import { retentionTimeOperation } from '../store/meta.js'
import { beyondRetention } from './retention-bounds.js'
import type { RetentionTime } from './retention-time.js'
import { reading } from '../store/stored-entry.js'
import { decodeTopicRecord } from '../format/topic-record.js'
import type { Effect } from '../history/span-writer.js'
import { trimTopic } from './trim.js'
import type { TrimContext } from './trim-context.js'

interface RetentionListener {
  trim(topic: string, result: TrimResult): void
  /**
   * Called when retention keeps events because it does not trust the clock, which is this far
   * ahead.
   */
  held(clockAheadMs: number): void
  error(error: unknown): void
}

/** Periodically trims the topics of a log to their retention. */
export class RetentionSchedule {
  readonly #context: TrimContext
  readonly #time: RetentionTime
  readonly #clock: Clock
  readonly #intervalMs: number
  readonly #on: RetentionListener
  /** Topics with a retention; undefined until the schedule has looked for them. */
  #topics: Set<string> | undefined
  #cancel: (() => void) | undefined
  #running: Promise<void> | undefined
  #closed = false
  /**
   * Milliseconds by which the clock is ahead while retention keeps events because of that;
   * otherwise 0.
   */
  #heldMs = 0

  constructor(
    context: TrimContext,
    time: RetentionTime,
    clock: Clock,
    intervalMs: number,
    on: RetentionListener,
  ) {
    this.#context = context
    this.#time = time
    this.#clock = clock
    this.#intervalMs = intervalMs
    this.#on = on
  }

  /**
   * How many milliseconds the clock is ahead of the retention time, while retention keeps events
   * because of that; 0 otherwise.
   */
  get heldMs(): number {
    return this.#heldMs
  }

  /** Starts to trim periodically. */
  start(): void {
    this.#schedule()
  }

  /** Records that a topic got a retention or lost it. */
  note(topic: string, retention: Retention | null): void {
    if (retention === null) this.#topics?.delete(topic)
    else this.#topics?.add(topic)
  }

  /**
   * Trims every topic to its retention now. The regular runs have no effect on the history, because each copy of
   * the log repeats them.
   */
  enforce(effect?: Effect): Promise<void> {
    this.#running ??= this.#enforce(effect).finally(() => {
      this.#running = undefined
    })
    return this.#running
  }

  /** Stops the schedule; resolves when the current run has ended. */
  async close(): Promise<void> {
    this.#closed = true
    this.#cancel?.()
    await this.#running?.catch(() => undefined)
  }

  #schedule(): void {
    if (this.#closed) return
    const tick = (): void => {
      this.enforce()
        .catch((error: unknown) => {
          this.#on.error(error)
        })
        .finally(() => {
          this.#schedule()
        })
    }
    this.#cancel = this.#clock.setTimer(tick, this.#intervalMs, 'background')
  }

  async #enforce(effect: Effect | undefined): Promise<void> {
    this.#topics ??= await this.#find()
    this.#time.arrived(this.#context.lastId())
    let isHeld = false
    for (const topic of this.#topics) {
      if (this.#closed) return
      // During a trim, the state may still count blocks that are gone. Later ones would go in their place.
      const beyond = await this.#context.rewrites.run(async () =>
        beyondRetention(this.#context, await this.#context.states.load(topic), this.#time),
      )
      isHeld ||= beyond.isHeld
      if (beyond.throughId === undefined) continue
      const result = await trimTopic(this.#context, topic, beyond.throughId, effect)
      if (result.count > 0) this.#on.trim(topic, result)
    }
    const wasHeld = this.#heldMs > 0
    this.#heldMs = isHeld ? this.#time.aheadMs : 0
    if (isHeld && !wasHeld) this.#on.held(this.#heldMs)
    if (this.#topics.size > 0) await this.#storeTime()
  }

  /**
   * Stores the retention time, so that after a restart the log still knows when events arrived, and
   * still does not trust a wrong clock.
   */
  async #storeTime(): Promise<void> {
    const time = this.#time.takeChange()
    if (time === undefined) return
    await this.#context.committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      operations: () => [retentionTimeOperation(this.#context.store, time)],
    })
  }

  async #find(): Promise<Set<string>> {
    const found = new Set<string>()
    const { topics } = this.#context.store.keyspaces
    for await (const [key, value] of this.#context.store.scan(topics.range())) {
      const topic = topics.text(key)
      const { retention } = reading('topics', key, topic, () => decodeTopicRecord(value))
      if (retention !== null) found.add(topic)
    }
    return found
  }
}
