/**
 * Polls the object `knock` for the writer. A newcomer that wants to become the writer puts its request there, and this
 * replaces it with the response. One poll is called a *look*. It has its own timer and its own requests, so no upload
 * and no backoff delays a response. The same looks tell the writer that it was replaced, or that the bucket has lost
 * its objects.
 *
 * The object is either a request, whose `to` is the token of the writer that it asks, or the mark of a `writer`,
 * perhaps with a response. The writer looks every `knockMs`. A newcomer waits `silenceMs` for a response, plus the
 * writer's `patienceMs`, and may then take over. A *stall* is a time in which this process did not run, so that it may
 * have missed a request.
 */
import { randomUUID } from 'node:crypto'
import { type GoetheError, isGoetheError } from '@goethe/core'
import { type Knock, decodeKnock } from '../format/knock.js'
import { seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Moment } from '../objects/bucket.js'
import { isPlaceGone } from '../objects/object-store.js'
import type { BucketSettings } from '../options.js'
import type { ChainWriter } from './chain-writer.js'

export interface DoorkeeperHost {
  answer(request: Knock): NonNullable<Knock['answer']>
  /** The bucket no longer has what the writer has put there. */
  onSuspicion(): void
  /** The bucket answers again. */
  onReturn(): void
  /** Runs a look, and reports its failure. */
  watch(look: () => Promise<void>): Promise<void>
}

/** After a stall, so many looks must fail before that counts as an outage. */
const stallLooksMax = 5

export class Doorkeeper {
  /** Set while the bucket, or its directory, does not exist. */
  gone: GoetheError | undefined
  /** True if the last look has failed. */
  hasFailed = false
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #host: DoorkeeperHost
  /** When the last look has begun or ended. */
  #activeAt: Moment
  /** When the last look that found no successor has begun. */
  #sureAt: Moment
  /** The id of this writer's object. While that stays, nobody has knocked, so nobody has taken over. */
  #checked: string | undefined
  #stallLooksLeft = 0
  /** How much longer than usual the bucket tells newcomers to wait, because requests are slow. */
  #patienceMs = 0
  /** True if the last look has failed only after a long wait. The next one would not tell soon either. */
  #isHanging = false
  #looking: Promise<void> | undefined
  #cancelNext: (() => void) | undefined
  #isStopped = false

  constructor(settings: BucketSettings, chain: ChainWriter, host: DoorkeeperHost) {
    this.#settings = settings
    this.#chain = chain
    this.#host = host
    this.#activeAt = this.#sureAt = settings.bucket.moment()
  }

  /** True if the process has stood still for so long that a newcomer may have replaced it. */
  get hasStalled(): boolean {
    return !this.#isStopped && (this.#stallLooksLeft > 0 || this.#isLongAgo(this.#activeAt))
  }

  /** True if a newcomer may have replaced this writer, and a look would soon tell. */
  get isUnsure(): boolean {
    return this.hasStalled || (!this.#isHanging && this.#isLongAgo(this.#sureAt))
  }

  /** Looks now, and from then on at intervals. Never rejects. */
  look(): Promise<void> {
    if (this.#isStopped) return Promise.resolve()
    return (this.#looking ??= this.#lookAndRepeat())
  }

  /** Like `look`, but a look that began before this call does not count. */
  async lookAnew(): Promise<void> {
    if (this.#looking !== undefined) await this.#looking
    await this.look()
  }

  /**
   * Looks until it is clear after a stall whether this is still the writer, was replaced, or is cut off. Never rejects.
   */
  async makeSure(): Promise<void> {
    const { bucket, knockMs } = this.#settings
    await this.look()
    for (let looks = 0; this.hasStalled && looks < stallLooksMax; looks++) {
      await bucket.pause(knockMs / 8).catch(() => undefined)
      await this.look()
    }
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelNext?.()
  }

  async #lookAndRepeat(): Promise<void> {
    const { bucket, knockMs, silenceMs } = this.#settings
    this.#cancelNext?.()
    const begun = this.#noteActivity()
    let delayMs = knockMs
    const look = async (): Promise<void> => {
      try {
        // A look that hangs must not delay the next one. It goes on, because it may only be slow.
        await bucket.within((silenceMs + this.#patienceMs) / 2, () => this.#look())
        if (this.hasFailed) this.#host.onReturn()
        this.#sureAt = begun
        this.gone = undefined
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
        delayMs = knockMs / 4
        if (isPlaceGone(error)) this.gone = error
        // One lost request is not an outage.
        if (this.gone !== undefined || this.#isLongAgo(this.#sureAt)) throw error
      }
    }
    await this.#host.watch(look).catch(() => undefined)
    this.hasFailed = this.#sureAt !== begun
    this.#isHanging = this.hasFailed && bucket.ageMs(begun) >= silenceMs / 4
    if (this.hasFailed && !this.#isHanging) this.#stallLooksLeft--
    else this.#stallLooksLeft = 0
    this.#noteActivity()
    this.#looking = undefined
    if (!this.#isStopped)
      this.#cancelNext = bucket.clock.setTimer(() => void this.look(), delayMs, 'background')
  }

  async #look(): Promise<void> {
    const { bucket, silenceMs } = this.#settings
    const { token } = this.#chain
    const objects = bucket.once(2 * silenceMs)
    const begun = bucket.moment()
    const found = decodeKnock(bucket, await objects.get(names.knock))
    // A response to a knock takes two requests as slow as this one, and may first wait for a look that takes three.
    const tookMs = Math.min(bucket.ageMs(begun), 2 * silenceMs)
    const patienceMs =
      tookMs < silenceMs / 5 ? undefined : silenceMs * Math.ceil((5 * tookMs) / silenceMs)
    if (patienceMs === undefined) this.#patienceMs = 0
    let mark: Knock = { id: randomUUID(), writer: token, patienceMs }
    // Respond to a request for this writer, and keep an own mark. A missing or foreign mark is suspicious after the
    // first look, unlike a request for another writer. Each of these three gets a new mark.
    if (found?.to === token) {
      const answer = this.#host.answer(found)
      mark = { id: found.id, writer: token, patienceMs, answer }
    } else if (found?.writer === token) {
      if (found.patienceMs === patienceMs) mark = found
    } else if (found?.to === undefined && this.#checked !== undefined) this.#host.onSuspicion()
    if (mark !== found) await objects.put(names.knock, seal(mark).bytes)
    this.#patienceMs = patienceMs ?? 0
    const isUnchanged = mark === found && mark.id === this.#checked
    // `checkTurn` rejects with GOETHE_FENCED if another writer has claimed the bucket.
    if (!isUnchanged) await this.#chain.checkTurn(objects)
    this.#checked = mark.id
  }

  #noteActivity(): Moment {
    if (this.#isLongAgo(this.#activeAt)) this.#stallLooksLeft = stallLooksMax
    return (this.#activeAt = this.#settings.bucket.moment())
  }

  /** True if a newcomer that knocked at that moment is about to stop waiting. The factors leave a margin. */
  #isLongAgo(moment: Moment): boolean {
    return (
      this.#settings.bucket.ageMs(moment) > 0.8 * this.#settings.silenceMs + this.#patienceMs / 2
    )
  }
}
