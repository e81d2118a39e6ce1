/**
 * Runs a bucket's writer during its *turn*, from its claim of the bucket to its release. It starts the background jobs:
 * `Uploads` ships (uploads) the writes, `Audit` notices lost objects, `Upkeep` takes checkpoints and collects garbage
 * in *sweeps*, and `Doorkeeper` responds to *knocks*, the requests of processes that want to become the writer. It also
 * decides how the turn ends: by a close, a handover or a failure.
 *
 * The *source* is the directory or the cluster whose writes it uploads. The uploads form a *chain* of numbered *links*,
 * and a *checkpoint* is a full copy. The chain `acknowledges` if a write counts only once it is uploaded. A *suspicion*
 * is a sign that the bucket may have lost objects, and an audit settles it. A loss needs a new checkpoint.
 *
 * A turn ends in two steps. After `#stop`, the source takes no writes, but the last ones can still be uploaded. After
 * `#end`, no request goes to the bucket.
 */
import { type BucketStatus, GoetheError, type LogBucket, isGoetheError } from '@goethe/core'
import type { Operation } from '../format/changes.js'
import type { Knock } from '../format/knock.js'
import { Jobs, asGoetheError, mayPass } from '../jobs.js'
import type { BucketSettings } from '../options.js'
import { earliestTime } from '../reading/checkpoints.js'
import { Audit } from './audit.js'
import type { ChainWriter } from './chain-writer.js'
import { Doorkeeper } from './doorkeeper.js'
import type { Source } from './source.js'
import { Tenure } from './tenure.js'
import { Upkeep } from './upkeep.js'
import { type Start, Uploads } from './uploads.js'
import { WriteAhead, type WriteAheadHost } from './write-ahead.js'
import { bucketError } from '../objects/bucket-error.js'

const sweepMsMax = 3_600_000
/** The next checkpoint after one has failed comes this soon. */
const checkpointRetryMs = 60_000
/** After so many turns that were too short for their maintenance, an opening waits for it. */
const unfinishedMax = 2
const retryMs = 1000
/** A bucket that loses so many full copies in a row is not worth another. */
const repairRoundsMax = 3

export class Shipper<Position> implements LogBucket {
  /** Called once, when the source must refuse all further writes with this error. */
  onStop: (reason: GoetheError) => void = () => undefined
  /** Called before a handover, which waits for the last writes of the source. */
  beforeHandover: (reason: GoetheError) => Promise<void> = () => Promise.resolve()
  /** Called when work in the background begins to fail, and when the writer stops before it closes. */
  onError: (error: GoetheError) => void = () => undefined
  /** False if the writer refuses every knock. */
  givesWay = true
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #uploads: Uploads<Position>
  readonly #audit: Audit
  readonly #upkeep: Upkeep<Position>
  readonly #doorkeeper: Doorkeeper
  readonly #jobs: Jobs
  readonly #tenure: Tenure
  #hasStarted = false
  #hasSwept = false
  /** True from a failed `rest` until the next write. */
  #hasGivenUp = false
  /** Set from the moment that the bucket has lost an object until the next checkpoint is complete. */
  #loss: GoetheError | undefined
  #checkpointAfter = 0
  #isStaying = false
  #isHandingOver = false
  #stopped: GoetheError | undefined
  #handover: Promise<void> | undefined
  #closing: Promise<void> | undefined
  #cancelDeadline: (() => void) | undefined

  /** The writer answers knocks from now on. End it with `close` or `abandon`. */
  constructor(
    settings: BucketSettings,
    chain: ChainWriter,
    source: Source<Position>,
    start: Start<Position>,
  ) {
    this.#settings = settings
    this.#chain = chain
    this.#jobs = new Jobs(settings.bucket.clock)
    this.#jobs.onError = (error) => this.onError(error)
    this.#uploads = new Uploads(settings, chain, source, start)
    this.#audit = new Audit(settings.bucket, chain, {
      needsCheckpoint: () => this.#uploads.needsCheckpoint,
      ownCheckpoint: () => this.#uploads.lastCheckpoint,
      onLoss: (error) => this.#repairLoss(error),
    })
    this.#upkeep = new Upkeep(settings, chain, source, this.#uploads, this.#audit)
    this.#upkeep.onVersionsKept = (error) => this.onError(error)
    this.#uploads.onCheckpoint = ({ time }) => {
      this.#upkeep.restorableFrom ??= time
      this.#loss = undefined
      this.#jobs.forget('checkpoint')
    }
    settings.bucket.whenReplaced(() => this.#suspect())
    this.#doorkeeper = new Doorkeeper(settings, chain, {
      answer: (request) => this.#answer(request),
      onSuspicion: () => this.#suspect(),
      onReturn: () => this.#jobs.retryNow(),
      watch: (look) => this.#run('knock', look),
    })
    this.#tenure = new Tenure(settings, chain, this.#doorkeeper, {
      resume: async () => {
        if (this.#stopped === undefined) await this.#run('ship', () => this.#uploads.resume())
      },
      guarded: (work) => this.#guarded(work),
    })
    void this.#doorkeeper.look()
  }

  /** Call it when the source has its log. */
  async start(): Promise<void> {
    const { bucket, intervalMs, auditMs, historyMs } = this.#settings
    this.#upkeep.restorableFrom = await earliestTime(bucket)
    if (this.#chain.unfinished >= unfinishedMax) await this.#sweep().catch(() => undefined)
    const repeat = (name: string, ms: number, work: () => Promise<void>, firstMs = ms): void =>
      this.#jobs.repeat(name, ms, () => this.#guarded(work), firstMs)
    repeat('ship', intervalMs, () => this.#ship(), this.#uploads.needsCheckpoint ? 0 : intervalMs)
    repeat('audit', auditMs, () => this.#audit.check())
    repeat('sweep', Math.min(historyMs / 8, sweepMsMax), () => this.#sweep(), 0)
    this.#hasStarted = true
  }

  flush(): Promise<void> {
    return this.#settings.bucket.awaited(async () => {
      if (this.#stopped === undefined) {
        await Promise.all([this.#run('ship', () => this.#ship()), this.#doorkeeper.lookAnew()])
        await this.#run('audit', async () => {
          if (this.#doorkeeper.hasFailed) await this.#audit.checkOwnUploads()
          await this.#ensureIntact()
        })
      } else if (this.#closing !== undefined) throw this.#stopped
      else if (this.#handover !== undefined) await this.#uploads.flush()
      else if (!(await this.#uploads.isComplete())) throw this.#stopped
    })
  }

  /** Like `flush`, but stops waiting after `closeMs`. Never rejects. */
  async shipSoon(): Promise<void> {
    const { bucket, closeMs } = this.#settings
    const ship = async (): Promise<void> => {
      if (this.#stopped === undefined) await this.#run('ship', () => this.#ship())
    }
    await bucket.awaited(() => bucket.within(closeMs, ship)).catch(() => undefined)
  }

  purge(): Promise<void> {
    if (this.#stopped !== undefined) return Promise.reject(this.#stopped)
    return this.#settings.bucket.awaited(() => this.#guarded(() => this.#upkeep.purge()))
  }

  status(): BucketStatus {
    const trouble = this.#stopped ?? this.#loss ?? this.#jobs.error
    const error = this.#closing === undefined ? trouble : undefined
    const { acknowledges } = this.#chain
    const { restorableFrom } = this.#upkeep
    return {
      url: this.#settings.bucket.url,
      role: this.#stopped === undefined ? 'writer' : 'stopped',
      acknowledges,
      ...(acknowledges && !this.#loss ? { behindMs: 0, behindBytes: 0 } : this.#uploads.behind),
      restorableFrom: restorableFrom === undefined ? undefined : new Date(restorableFrom),
      error: error && { code: error.code, message: error.message },
    }
  }

  /** Returns the function that takes all writes from now on. It uploads them, and then has `apply` store them. */
  writeAhead(apply: WriteAheadHost['apply']): (operations: readonly Operation[]) => Promise<void> {
    const { bucket } = this.#settings
    this.#chain.acknowledges = true
    const ahead = new WriteAhead(this.#uploads, {
      apply,
      persist: (work) => this.#retryThroughOutage('write', work),
      fail: (error) => this.#fail(error),
    })
    return (operations) => bucket.awaited(() => ahead.write(operations))
  }

  /** Returns a promise for which a write must wait if another writer may have taken over: after a stall or `rest`. */
  beforeWrite(): Promise<void> | undefined {
    this.#hasGivenUp = false
    return this.#stopped === undefined ? this.#tenure.beforeWrite() : undefined
  }

  /** Rejects if another writer may have acknowledged writes. */
  async confirm(): Promise<void> {
    if (this.#stopped === undefined) await this.#tenure.beforeRead()
    const cause = this.#stopped
    if (cause === undefined) return
    if (cause.code === 'GOETHE_FENCED' || cause.code === 'GOETHE_CLOSED') throw cause
    const message = `The log has stopped, and another writer may have continued it: ${cause.message}`
    throw new GoetheError('GOETHE_UNAVAILABLE', message, { cause })
  }

  /** True if the process may end without another request. */
  get isAtRest(): boolean {
    if (this.#hasGivenUp) return true
    if (this.#stopped === undefined) return this.#tenure.isResting
    return this.#handover === undefined || this.#chain.hasEnded
  }

  /**
   * Does what `close` does, for a program that has run out of work. So the next opening need not wait. If the
   * program goes on after all, the writer takes its release back. Never rejects.
   */
  async rest(): Promise<void> {
    const { bucket, closeMs } = this.#settings
    const finishAndRelease = async (): Promise<void> => {
      if (this.#handover !== undefined) return this.#handover
      await this.#finishUploads()
      await this.#tenure.rest(() => this.#uploads.rest())
    }
    try {
      await bucket.awaited(() => bucket.within(closeMs, () => this.#guarded(finishAndRelease)))
    } catch (error) {
      this.#hasGivenUp = true
      if (this.status().behindBytes > 0 || this.#uploads.needsCheckpoint)
        this.onError(this.#lateError(error))
    }
  }

  /** From now on, the bucket has `closeMs` for all that is left. */
  beginClose(): void {
    const { bucket, closeMs } = this.#settings
    this.#cancelDeadline ??= bucket.clock.setTimer(() => bucket.end(this.#lateError()), closeMs)
  }

  /** Ships the rest and releases the bucket. Rejects if the bucket lacks writes. */
  close(): Promise<void> {
    return (this.#closing ??= this.#settings.bucket.awaited(() => this.#close()))
  }

  /** Ends at once, without another request. */
  async abandon(reason = closed()): Promise<void> {
    this.#end(reason)
    await this.#upkeep.settled()
    await this.#uploads.settled()
  }

  async #close(): Promise<void> {
    this.beginClose()
    try {
      if (this.#handover !== undefined) return await this.#handover
      if (this.#stopped !== undefined) throw this.#stopped
      this.#stop(closed())
      await this.#finishUploads()
      await this.#uploads.release()
    } catch (error) {
      // The failure does not matter if the bucket surely has all writes. `gone` is set while the bucket does not exist.
      const isDoubted = this.#doorkeeper.gone !== undefined || this.#audit.isSuspicious
      if (isDoubted || !(await this.#uploads.isComplete().catch(() => false)))
        throw asGoetheError(error)
    } finally {
      this.#cancelDeadline!()
      await this.abandon()
      await this.#uploads.noteCaughtUp().catch(() => undefined)
    }
  }

  /** Ships the rest, checks that the bucket has it, and gives maintenance some time. */
  async #finishUploads(): Promise<void> {
    const { bucket, closeMs } = this.#settings
    await this.#uploads.flush()
    if (!this.#hasStarted) return
    await Promise.all([this.#doorkeeper.lookAnew(), this.#audit.checkOwnUploads()])
    await this.#ensureIntact()
    const finish = async (): Promise<void> => {
      await this.#upkeep.settled()
      if (!this.#hasSwept) await this.#sweep()
    }
    await bucket.within(closeMs / 5, finish).catch((error: unknown) => {
      if (isGoetheError(error, 'GOETHE_FENCED')) throw error
      if (isGoetheError(error, 'GOETHE_UNAVAILABLE')) this.#chain.unfinished++
      else this.onError(asGoetheError(error))
    })
    await this.#ensureIntact()
  }

  /** Resolves when the bucket is not known to lack anything. */
  async #ensureIntact(): Promise<void> {
    for (let rounds = 0; this.#audit.isSuspicious || this.#loss !== undefined; rounds++) {
      if (rounds >= repairRoundsMax && this.#loss !== undefined) throw this.#loss
      await this.#uploads.flush()
      await this.#audit.check()
    }
    if (this.#doorkeeper.gone !== undefined) throw this.#doorkeeper.gone
  }

  #suspect(): void {
    this.#audit.suspect()
    this.#run('audit', () => this.#audit.check()).catch(() => undefined)
  }

  #repairLoss(loss: GoetheError): void {
    this.#loss = loss
    this.#upkeep.restorableFrom = undefined
    this.#uploads.needsCheckpoint = true
    this.onError(loss)
    if (this.#stopped === undefined) this.#run('ship', () => this.#ship()).catch(() => undefined)
  }

  async #ship(): Promise<void> {
    await this.#uploads.flush()
    // A suspicion during a full copy has had to wait.
    if (this.#audit.isSuspicious)
      this.#run('audit', () => this.#audit.check()).catch(() => undefined)
    const { bucket } = this.#settings
    // The chain is heavy if the links since the last checkpoint may be worth a new one.
    if (!this.#upkeep.isHeavy || bucket.now() < this.#checkpointAfter || this.#stopped) return
    this.#checkpointAfter = Infinity
    this.#run('checkpoint', () => this.#upkeep.checkpointIfHeavy()).then(
      () => (this.#checkpointAfter = 0),
      () => (this.#checkpointAfter = bucket.now() + checkpointRetryMs),
    )
  }

  async #sweep(): Promise<void> {
    this.#hasSwept = true
    try {
      await this.#upkeep.sweep()
      this.#chain.unfinished = 0
    } catch (error) {
      this.#hasSwept = false
      throw error
    }
  }

  #answer(request: Knock): NonNullable<Knock['answer']> {
    const mayLeave = this.givesWay && this.#hasStarted && !this.#uploads.needsCheckpoint
    if (request.takeOver && mayLeave && this.#stopped === undefined)
      void this.#beginHandover(request)
    if (this.#isHandingOver) return request.takeOver ? 'leaving' : 'staying'
    if (this.#stopped !== undefined) return 'leaving'
    if (!this.#isStaying) void this.#stay(request)
    return 'staying'
  }

  /**
   * Appends a `staying` link to the chain of uploads. It takes the number that a claim in flight would need, and it
   * refuses a newcomer whose response another knock has overwritten.
   */
  async #stay({ id }: Knock): Promise<void> {
    this.#isStaying = true
    const append = () => this.#chain.append({ kind: 'staying', answers: id })
    await this.#guarded(append).catch(() => undefined)
    this.#isStaying = false
  }

  async #beginHandover(request: Knock): Promise<void> {
    if (this.#isHandingOver) return
    this.#isHandingOver = true
    const { bucket, closeMs } = this.#settings
    const message = `This log has handed the bucket ${bucket.url} over to another writer, and takes no more writes. Use that writer`
    const reason = bucketError('GOETHE_FENCED', message)
    await bucket.within(closeMs, () => this.beforeHandover(reason)).catch(() => undefined)
    if (this.#stopped === undefined) this.#handOver(request, reason)
  }

  #handOver({ id }: Knock, reason: GoetheError): void {
    this.#stop(reason)
    this.#handover = this.#retryThroughOutage('ship', async () => {
      await this.#uploads.flush()
      await this.#audit.checkOwnUploads()
      await this.#ensureIntact()
      await this.#uploads.release(id)
    })
    void this.#handover
      .then(() => reason, asGoetheError)
      .then((error) => {
        // A checkpoint that went on could bring back what the successor purges.
        this.#end(reason)
        if (this.#closing === undefined) this.onError(error)
      })
  }

  /** A failure would lose writes or stop the log for good, so this waits out an outage, and reports it meanwhile. */
  async #retryThroughOutage(job: string, work: () => Promise<void>): Promise<void> {
    // An opening has nobody to report to, so it fails.
    // `mayPass` is true if a later attempt may succeed.
    const waits = (error: unknown): boolean => this.#hasStarted && mayPass(error)
    const attempt = (): Promise<void> =>
      work().catch((error: unknown) => {
        if (!waits(error)) this.#fail(asGoetheError(error))
        throw error
      })
    for (;;) {
      try {
        return await this.#jobs.run(job, attempt)
      } catch (error) {
        if (!waits(error)) throw error
        await this.#settings.bucket.pause(retryMs)
      }
    }
  }

  #lateError(cause?: unknown): GoetheError {
    const advice = this.#chain.acknowledges
      ? ''
      : '. They are in the directory, and are uploaded when the log opens again'
    const message = `The bucket ${this.#settings.bucket.url} did not get the last writes in time${advice}`
    return bucketError('GOETHE_UNAVAILABLE', message, { cause })
  }

  #run(job: string, work: () => Promise<void>): Promise<void> {
    return this.#jobs.run(job, () => this.#guarded(work))
  }

  async #guarded(work: () => Promise<unknown>): Promise<void> {
    try {
      await work()
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_FENCED') && !this.#chain.hasEnded) this.#fail(error)
      throw error
    }
  }

  /** The source takes no more writes. The writer still answers knocks, because it may have writes to ship. */
  #stop(reason: GoetheError): void {
    if (this.#stopped !== undefined) return
    this.#stopped = reason
    this.#jobs.stop()
    this.onStop(reason)
  }

  #end(reason: GoetheError): void {
    this.#stop(reason)
    this.#doorkeeper.stop()
    this.#settings.bucket.end(reason)
  }

  #fail(error: GoetheError): void {
    const isNews = this.#stopped === undefined
    this.#end(error)
    if (isNews) this.onError(error)
  }
}

function closed(): GoetheError {
  return new GoetheError('GOETHE_CLOSED', 'The log is closed; open it again')
}
