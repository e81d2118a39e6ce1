/**
 * Keeps a new consumer from joining its log before the future time of its option `from`. A stored position cannot be
 * ahead of the log, so a consumer that joined now would begin at the end, and get events from before that time.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { ConsumerOptions } from '../api/consumer-api.js'
import { startWait } from '../api/wait.js'
import { checkCursorTopics, shareTopic } from '../arguments/cursor-topics.js'
import { nanosecondsPerMs } from '../clock.js'
import type { CursorOwner } from '../cursor/cursor-owner.js'
import type { CursorName } from '../cursor/cursor-name.js'
import { startsLaterWarning } from '../cursor/future-starts.js'
import { isGoetheError } from '../errors.js'

/** This often, a waiting consumer checks whether somebody has moved its cursor or set the clock. */
const checkIntervalMs = 10_000

type StartOptions = Pick<ConsumerOptions, 'inheritProgress' | 'onWarning' | 'signal'>

export class LateStart {
  readonly #owner: Pick<CursorOwner, 'log' | 'starts'>
  readonly #name: CursorName
  readonly #start: bigint
  readonly #options: StartOptions
  #isOver = false
  #waiting: Promise<void> | undefined
  #wake: (() => void) | undefined

  constructor(
    owner: Pick<CursorOwner, 'log' | 'starts'>,
    name: CursorName,
    start: bigint,
    options: StartOptions,
  ) {
    this.#owner = owner
    this.#name = name
    this.#start = start
    this.#options = options
  }

  /** True once the consumer has no reason to wait. If it or its log has ended, its next call reports that. */
  get isOver(): boolean {
    return this.#isOver || this.#owner.starts.isClosed || this.#options.signal?.aborted === true
  }

  /** Asks the log whether the consumer still has to wait. */
  async mustWait(): Promise<boolean> {
    const { log, starts } = this.#owner
    // `isUnreached` is true if the start lies ahead of the log's clock, and of the last event of the topics.
    const isEarly =
      !this.isOver &&
      (await starts.isUnreached(log, this.#name.topic, this.#start)) &&
      !(await this.#hasProgress())
    if (isEarly && !this.isOver)
      this.#options.onWarning?.(startsLaterWarning(this.#name, this.#start))
    else this.end()
    return !this.isOver
  }

  /** Resolves when the wait is over. It outlasts an outage, as a consumer does. */
  untilOver(): Promise<void> {
    return (this.#waiting ??= this.#wait())
  }

  /** Resolves after the delay, or earlier if the time has come or the wait has ended. */
  async sleep(delayMsMax: number, signal: AbortSignalLike | undefined): Promise<void> {
    const { clock, sleepers } = this.#owner.starts
    const leftMs = Number(this.#start / nanosecondsPerMs - clock.now() / nanosecondsPerMs)
    if (leftMs <= 0 || signal?.aborted) return
    const { ended, end } = startWait(clock, Math.min(leftMs, delayMsMax), signal)
    this.#wake = end
    sleepers.add(end)
    await ended
    sleepers.delete(end)
  }

  end(): void {
    this.#isOver = true
    this.#wake?.()
  }

  async #wait(): Promise<void> {
    while (!this.isOver) {
      await this.mustWait().catch((error: unknown) => {
        if (!this.isOver && !isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
      })
      if (!this.isOver) await this.sleep(checkIntervalMs, this.#options.signal)
    }
  }

  /** Whether the consumer has a position, or may inherit one. */
  async #hasProgress(): Promise<boolean> {
    const { log } = this.#owner
    const { topic, consumer } = this.#name
    const hasPosition = async (topics: string): Promise<boolean> =>
      (await log.cursor(topics, consumer).position({ consistency: 'linearizable' })) !== undefined
    if (await hasPosition(topic)) return true
    if (this.#options.inheritProgress === false) return false
    const { selector } = checkCursorTopics(topic)
    for (const other of await log.cursors())
      if (
        other.consumer === consumer &&
        shareTopic(selector, checkCursorTopics(other.topic).selector) &&
        (await hasPosition(other.topic))
      )
        return true
    // Meanwhile another instance may have inherited the position, which removes the other cursor.
    return hasPosition(topic)
  }
}
