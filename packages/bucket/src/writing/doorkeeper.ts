/**
 * A writer's side of a knock. It has its own timer and its own requests, so no upload and no backoff delays an
 * answer. The same looks tell the writer that it was replaced, or that the bucket has lost its objects.
 */
import { randomUUID } from 'node:crypto'
import { isGoetheError } from '@goethe/core'
import { type Knock, decodeKnock } from '../format/knock.js'
import { seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { BucketSettings } from '../options.js'
import type { ChainWriter } from './chain-writer.js'

export interface DoorkeeperHost {
  /** Resolves with undefined if the writer must stay silent. */
  answer(request: Knock): Promise<Knock['answer']>
  /** The bucket no longer has what the writer has put there. */
  onSuspicion(): void
  /** The bucket answers again. */
  onReturn(): void
  /** Runs a look, and reports its failure. */
  watch(look: () => Promise<void>): Promise<void>
}

/** A suspended machine stops its monotonic clock, and the other one may be set back. */
type Moment = readonly [wallMs: number, elapsedMs: number]

export class Doorkeeper {
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #host: DoorkeeperHost
  /** When the last look has begun, and the last one that found no successor. */
  #lookedAt: Moment
  #sureAt: Moment
  /** The id of what this writer has put. While it stays, nobody has knocked, so nobody has taken over. */
  #mark: string | undefined
  #isHanging = false
  #looking: Promise<void> | undefined
  #cancelNext: (() => void) | undefined
  #isStopped = false

  constructor(settings: BucketSettings, chain: ChainWriter, host: DoorkeeperHost) {
    this.#settings = settings
    this.#chain = chain
    this.#host = host
    this.#lookedAt = this.#sureAt = this.#now()
  }

  /** True if the process has stood still for so long that a newcomer may have replaced it. */
  get hasStalled(): boolean {
    return this.#isLongAgo(this.#lookedAt)
  }

  /** True if a newcomer may have replaced this writer, and a look would soon tell. */
  get isUnsure(): boolean {
    return this.hasStalled || (!this.#isHanging && this.#isLongAgo(this.#sureAt))
  }

  /** Looks now, and from then on at intervals. Never rejects. */
  look(): Promise<void> {
    if (this.#isStopped) return Promise.resolve()
    // A look from before a stall says nothing about the present.
    if (this.#looking !== undefined && this.hasStalled)
      return this.#looking.then(() => this.#looking ?? this.look())
    return (this.#looking ??= this.#lookAndRepeat())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelNext?.()
  }

  async #lookAndRepeat(): Promise<void> {
    const { bucket, knockMs, silenceMs } = this.#settings
    this.#cancelNext?.()
    const begun = this.#now()
    let delayMs = knockMs
    const look = async (): Promise<void> => {
      try {
        await this.#look()
        if (this.#sureAt !== this.#lookedAt) this.#host.onReturn()
        this.#sureAt = begun
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
        delayMs = knockMs / 4
        // One lost request is not an outage.
        if (this.#isLongAgo(this.#sureAt)) throw error
      }
    }
    await this.#host.watch(look).catch(() => undefined)
    this.#lookedAt = begun
    this.#isHanging = this.#sureAt !== begun && this.#ageMs(begun) >= silenceMs / 4
    this.#looking = undefined
    if (!this.#isStopped)
      this.#cancelNext = bucket.clock.setTimer(() => void this.look(), delayMs, 'background')
  }

  async #look(): Promise<void> {
    const { bucket, silenceMs } = this.#settings
    const { token } = this.#chain
    const objects = bucket.once(silenceMs / 2)
    const found = decodeKnock(bucket, await objects.get(names.knock))
    if (found?.writer === token && found.id === this.#mark) return
    let mark: Knock = { id: randomUUID(), writer: token }
    if (found?.to === token) {
      const answer = await this.#host.answer(found)
      if (answer === undefined) return
      mark = { ...found, to: undefined, writer: token, answer }
    } else if (found?.to === undefined && this.#mark !== undefined) this.#host.onSuspicion()
    await objects.put(names.knock, seal(mark).bytes)
    await this.#chain.checkTurn(objects)
    this.#mark = mark.id
  }

  #now(): Moment {
    const { bucket } = this.#settings
    return [bucket.now(), bucket.clock.elapsedMs?.() ?? 0]
  }

  #ageMs([wallMs, elapsedMs]: Moment): number {
    const now = this.#now()
    return Math.max(now[0] - wallMs, now[1] - elapsedMs)
  }

  #isLongAgo(moment: Moment): boolean {
    return this.#ageMs(moment) > 0.8 * this.#settings.silenceMs
  }
}
