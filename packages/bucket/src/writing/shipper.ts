/** Runs the turn of a writer: it ships at intervals, answers knocks, takes checkpoints, and collects garbage. */
import { type BucketStatus, GoetheError, type LogBucket, isGoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/contract'
import { Changes, type Operation } from '../format/changes.js'
import { unseal } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import { Jobs, asGoetheError } from '../jobs.js'
import type { ListedObject } from '../objects/object-store.js'
import type { BucketSettings } from '../options.js'
import type { Reached } from '../reading/chain-reader.js'
import { earliestTime } from '../reading/checkpoints.js'
import type { ChainWriter } from './chain-writer.js'
import type { Knock } from './claim.js'
import { collect } from './collect.js'
import type { Source } from './source.js'
import { type Start, Uploads } from './uploads.js'

const upkeepMsMax = 3_600_000
/** The first upkeep comes this soon, and so does the next checkpoint after one has failed. */
const soonMs = 60_000
/** A write that waits for the bucket tries again after these errors. */
const passingCodes = ['GOETHE_UNAVAILABLE', 'GOETHE_UNAUTHENTICATED', 'GOETHE_FORBIDDEN']
const retryMs = 1000

export class Shipper<Position> implements LogBucket {
  /** Called once, when the source must refuse all further writes with this error. */
  onStop: (reason: GoetheError) => void = () => undefined
  /** Called when work in the background begins to fail, and when the writer stops before it closes. */
  onError: (error: GoetheError) => void = () => undefined
  /** False if the writer refuses every knock. */
  givesWay = true
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #source: Source<Position>
  readonly #uploads: Uploads<Position>
  readonly #jobs: Jobs
  /** Rolls, checkpoints and collections take turns, so that none leaves an object behind a purge. */
  readonly #upkeep = new Serial()
  #stopped: GoetheError | undefined
  #releasing: Promise<void> | undefined
  #closing: Promise<void> | undefined
  #cancelDeadline: (() => void) | undefined
  #answered: string | undefined
  #restorableFrom: number | undefined
  #checkpointAfter = 0
  #collected = 0
  #ahead: ((operations: readonly Operation[], reached: Reached) => Promise<void>) | undefined
  #gathered: { batches: (readonly Operation[])[]; written: Promise<void> } | undefined
  #unwritten: GoetheError | undefined

  constructor(
    settings: BucketSettings,
    chain: ChainWriter,
    source: Source<Position>,
    start: Start<Position>,
  ) {
    this.#settings = settings
    this.#chain = chain
    this.#source = source
    this.#uploads = new Uploads(settings, chain, source, start)
    this.#jobs = new Jobs(settings.bucket.clock)
    this.#jobs.onError = (error) => this.onError(error)
    this.#uploads.onCheckpoint = ({ time }) => {
      this.#restorableFrom ??= time
      this.#jobs.forget('checkpoint')
    }
    chain.onRoll = (name, bytes) => {
      const upload = async (): Promise<void> => {
        if (numberIn(name) > this.#collected) await settings.bucket.create(name, bytes)
      }
      // Without its roll, a restore only takes longer.
      this.#upkeep.run(upload).catch(() => undefined)
    }
  }

  async start(): Promise<void> {
    const { bucket, intervalMs, knockMs, historyMs } = this.#settings
    this.#restorableFrom = await earliestTime(bucket)
    const upkeepMs = Math.min(historyMs / 8, upkeepMsMax)
    const firstMs = this.#uploads.needsCheckpoint ? 0 : intervalMs
    this.#jobs.repeat('ship', intervalMs, () => this.#ship(), firstMs)
    this.#jobs.repeat('knock', knockMs, () => this.#guarded(() => this.#answerKnock()))
    this.#jobs.repeat('sweep', upkeepMs, () => this.#sweep(), Math.min(upkeepMs, soonMs))
  }

  async flush(): Promise<void> {
    await this.#releasing?.catch(() => undefined)
    if (this.#stopped === undefined) return this.#jobs.run('ship', () => this.#ship())
    if (this.#closing !== undefined || !(await this.#uploads.isComplete())) throw this.#stopped
  }

  purge(): Promise<void> {
    return this.#inUpkeep(async () => {
      const { number } = await this.#uploads.checkpoint()
      const checkpoints = await this.#settings.bucket.list('checkpoints/')
      const base = checkpoints.find(({ name }) => numberIn(name) === number)
      if (base === undefined)
        throw this.#settings.bucket.damage(names.checkpoint(number), 'is missing')
      await this.#collect(base)
    })
  }

  status(): BucketStatus {
    const error = this.#closing === undefined ? (this.#stopped ?? this.#jobs.error) : undefined
    const acknowledges = this.#ahead !== undefined
    return {
      url: this.#settings.bucket.url,
      role: this.#stopped === undefined ? 'writer' : 'stopped',
      acknowledges,
      ...(acknowledges ? { behindMs: 0, behindBytes: 0 } : this.#uploads.behind),
      restorableFrom:
        this.#restorableFrom === undefined ? undefined : new Date(this.#restorableFrom),
      error: error && { code: error.code, message: error.message },
    }
  }

  /**
   * Returns the function that takes all writes from now on. It uploads them, and only then has `apply` give them to
   * the source. Batches that arrive during an upload share the next one.
   */
  writeAhead(
    apply: (operations: readonly Operation[], reached: Reached) => Promise<void>,
  ): (operations: readonly Operation[]) => Promise<void> {
    this.#ahead = apply
    return (operations) => {
      this.#gathered ??= this.#gather()
      this.#gathered.batches.push(operations)
      return this.#gathered.written
    }
  }

  /** From now on, the bucket has `closeMs` for all that is left. */
  beginClose(): void {
    const { bucket, closeMs } = this.#settings
    const advice = this.#ahead
      ? ''
      : '. They are in the directory, and follow when the log opens again'
    const message = `The bucket ${bucket.url} did not get the last writes in time${advice}`
    const end = (): void => bucket.end(new GoetheError('GOETHE_UNAVAILABLE', message))
    this.#cancelDeadline ??= bucket.clock.setTimer(end, closeMs)
  }

  /** Ships the rest and releases the bucket. Rejects if the bucket lacks writes. */
  close(): Promise<void> {
    return (this.#closing ??= this.#close())
  }

  /** Ends at once, without another request. */
  async abandon(reason = new GoetheError('GOETHE_CLOSED', 'The log is closed')): Promise<void> {
    this.#stop(reason)
    this.#settings.bucket.end(reason)
    await this.#upkeep.settled()
    await this.#uploads.settled()
  }

  #gather(): { batches: (readonly Operation[])[]; written: Promise<void> } {
    const batches: (readonly Operation[])[] = []
    let isSent = false
    const take = (): Changes => {
      this.#gathered = undefined
      if (this.#unwritten !== undefined) throw this.#unwritten
      const changes = new Changes()
      for (const batch of batches) changes.add(batch)
      isSent = true
      return changes
    }
    const apply = (reached: Reached): Promise<void> => this.#ahead!(batches.flat(), reached)
    const persist = (work: () => Promise<void>): Promise<void> => this.#persist(work)
    const written = this.#uploads.writeAhead(take, apply, persist).catch((cause: unknown) => {
      const error = asGoetheError(cause)
      // The source lacks a link that the bucket may have, so nothing may follow it.
      this.#unwritten ??= error
      this.#fail(error)
      if (!isSent || error.code === 'GOETHE_FENCED') throw error
      const message = `${error.message}. The bucket may have this write: open the log again to find out`
      throw new GoetheError('GOETHE_OUTCOME_UNKNOWN', message, { cause: error })
    })
    return { batches, written }
  }

  /** A failed write would stop the log for good, so this waits out an outage, and reports it meanwhile. */
  async #persist(work: () => Promise<void>): Promise<void> {
    const mayPass = (error: unknown): boolean => passingCodes.includes(asGoetheError(error).code)
    const attempt = (): Promise<void> =>
      work().catch((error: unknown) => {
        if (!mayPass(error)) this.#fail(asGoetheError(error))
        throw error
      })
    for (;;) {
      try {
        return await this.#jobs.run('write', attempt)
      } catch (error) {
        if (!mayPass(error)) throw error
        await this.#settings.bucket.pause(retryMs)
      }
    }
  }

  async #close(): Promise<void> {
    this.beginClose()
    try {
      if (this.#releasing === undefined && this.#stopped !== undefined) throw this.#stopped
      await this.#release(new GoetheError('GOETHE_CLOSED', 'The log is closed'))
    } catch (error) {
      if (!(await this.#uploads.isComplete().catch(() => false))) throw asGoetheError(error)
    } finally {
      this.#cancelDeadline!()
      await this.abandon()
    }
  }

  #release(reason: GoetheError, answers?: string): Promise<void> {
    this.#stop(reason)
    return (this.#releasing ??= this.#uploads.release(answers))
  }

  #stop(reason: GoetheError): void {
    if (this.#stopped !== undefined) return
    this.#stopped = reason
    this.#jobs.stop()
    this.onStop(reason)
  }

  #fail(error: GoetheError): void {
    const isNews = this.#stopped === undefined
    this.#stop(error)
    this.#settings.bucket.end(error)
    if (isNews) this.onError(error)
  }

  async #guarded(work: () => Promise<void>): Promise<void> {
    if (this.#stopped !== undefined) throw this.#stopped
    try {
      await work()
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_FENCED')) this.#fail(error)
      throw error
    }
  }

  #inUpkeep(work: () => Promise<void>): Promise<void> {
    return this.#upkeep.run(() => this.#guarded(work))
  }

  async #ship(): Promise<void> {
    await this.#guarded(() => this.#uploads.flush())
    const { bucket, checkpointBytes } = this.#settings
    if (this.#chain.weight < checkpointBytes || bucket.now() < this.#checkpointAfter) return
    this.#checkpointAfter = Infinity
    const checkpointIfDue = async (): Promise<void> => {
      if (this.#chain.weight > 2 * (await this.#source.bytes())) await this.#uploads.checkpoint()
    }
    this.#jobs
      .run('checkpoint', () => this.#inUpkeep(checkpointIfDue))
      .then(
        () => (this.#checkpointAfter = 0),
        () => (this.#checkpointAfter = bucket.now() + soonMs),
      )
  }

  async #answerKnock(): Promise<void> {
    const { bucket } = this.#settings
    const bytes = await bucket.get(names.knock)
    const knock = bytes && unseal<Knock>(bucket, names.knock, bytes).header
    if (knock?.to !== this.#chain.token || knock.id === this.#answered || this.#stopped) return
    if (knock.takeOver && this.givesWay && !this.#uploads.needsCheckpoint) {
      const message = `This log has handed the bucket ${bucket.url} over to another writer, and takes no more writes`
      const reason = new GoetheError('GOETHE_FENCED', message)
      await this.#release(reason, knock.id).then(
        () => this.onError(reason),
        (error: unknown) => this.onError(asGoetheError(error)),
      )
    } else await this.#chain.append({ kind: 'staying', answers: knock.id })
    this.#answered = knock.id
  }

  /** Takes a checkpoint once per `history` if anything has changed, and deletes what is older. */
  #sweep(): Promise<void> {
    const { bucket, historyMs } = this.#settings
    return this.#inUpkeep(async () => {
      const { now } = await bucket.page('scratch/')
      const checkpoints = await bucket.list('checkpoints/')
      const base = checkpoints.findLast(({ time }) => time <= now - historyMs)
      if (base === checkpoints.at(-1) && this.#chain.weight > 0) await this.#uploads.checkpoint()
      if (base !== undefined && numberIn(base.name) > this.#collected) await this.#collect(base)
    })
  }

  async #collect(base: ListedObject): Promise<void> {
    await collect(this.#settings.bucket, base)
    this.#collected = numberIn(base.name)
    this.#restorableFrom = await earliestTime(this.#settings.bucket)
  }
}
