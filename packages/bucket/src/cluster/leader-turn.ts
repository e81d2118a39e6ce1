/**
 * The work of one leader on the bucket, from its election until it steps down. It claims the bucket, which makes it the
 * only writer, and starts a `Shipper` for the uploads. After a failure it claims again, so no failure ends this work,
 * and none holds up a cluster that has its log.
 *
 * The *journal* is the cluster's replicated write-ahead log, and an lsn numbers its entries. Members keep an entry
 * until `journal.shipped` releases it. If the cluster has no log, the claim first restores the one in the bucket.
 * `onReady` tells the member that it may open its log: after that restore, or else before the claim.
 */
import { type BucketStatus, GoetheError, isGoetheError } from '@goethe/core'
import {
  type BucketTurn,
  type BucketTurnListener,
  EpochNames,
  type LeaderJournal,
} from '@goethe/core/internal/level'
import { Jobs } from '../jobs.js'
import type { BucketSettings } from '../options.js'
import type { Shipper } from '../writing/shipper.js'
import { continueAndClaim, lacksLog, restoreAndClaim } from './claim-for-cluster.js'
import { ConfirmedLead } from './confirmed-lead.js'
import type { ClusterPosition } from './positions.js'

export class LeaderTurn implements BucketTurn {
  readonly #newSettings: () => BucketSettings
  readonly #journal: LeaderJournal
  readonly #listener: BucketTurnListener
  readonly #jobs: Jobs
  readonly #begunAt: number
  readonly #names: EpochNames
  /** Knows when the members last confirmed this leader. Its `doubtMs` is how long a successor may have been writing. */
  readonly #lead: ConfirmedLead
  /** The last entry that the bucket has. Until the bucket tells, the whole journal counts as missing. */
  #foundLsn = 0
  /** Each claim gets new settings, because a shipper that stops closes the `bucket` in them. */
  #settings: BucketSettings
  #shipper: Shipper<ClusterPosition> | undefined
  #claiming: Promise<Shipper<ClusterPosition>> | undefined
  #isReady = false
  /** True once a running writer has refused to give up the bucket. */
  #wasRefused = false
  #ended: GoetheError | undefined

  constructor(
    newSettings: () => BucketSettings,
    journal: LeaderJournal,
    listener: BucketTurnListener,
  ) {
    this.#newSettings = newSettings
    this.#journal = journal
    this.#listener = listener
    this.#settings = newSettings()
    const { bucket, intervalMs } = this.#settings
    this.#begunAt = bucket.now()
    this.#names = new EpochNames(journal)
    this.#lead = new ConfirmedLead(journal, bucket)
    this.#lead.onError = (error) => listener.onError(error)
    this.#jobs = new Jobs(bucket.clock)
    this.#jobs.onError = (error) => listener.onError(error)
    this.#claimed().catch(() => undefined)
    this.#jobs.repeat('turn', intervalMs, async () => void (await this.#claimed()))
  }

  async flush(): Promise<void> {
    await (await this.#confirmed()).flush()
  }

  /** Uploads this member's writes without asking whether it still leads. Does nothing while the bucket fails. */
  async shipOwn(): Promise<void> {
    if (this.#localStatus().error === undefined) await (await this.#claimed()).flush()
  }

  async purge(): Promise<void> {
    await (await this.#confirmed()).purge()
  }

  status(): BucketStatus {
    const status = this.#localStatus()
    const { doubtMs, error } = this.#lead
    return {
      ...status,
      behindMs: Math.max(status.behindMs, doubtMs),
      error: status.error ?? (error && { code: error.code, message: error.message }),
    }
  }

  async end(): Promise<void> {
    this.#ended ??= new GoetheError(
      'GOETHE_NOT_LEADER',
      'This member no longer leads: ask the next leader',
    )
    this.#jobs.stop()
    this.#lead.stop()
    this.#settings.bucket.end(this.#ended)
    await Promise.all([this.#shipper?.abandon(this.#ended), this.#claiming?.catch(() => undefined)])
  }

  /**
   * Compares the bucket with this member's store. The role is never 'stopped', because the cluster takes writes
   * whatever happens to its bucket.
   */
  #localStatus(): BucketStatus {
    const { bucket } = this.#settings
    const failure = this.#jobs.error
    const status = this.#shipper?.status() ?? {
      url: bucket.url,
      acknowledges: false,
      behindMs: Math.max(bucket.now() - this.#begunAt, 0),
      behindBytes: this.#journal.bytesAfter(this.#foundLsn),
      restorableFrom: undefined,
      error: undefined,
    }
    const error = failure ? { code: failure.code, message: failure.message } : status.error
    return { ...status, role: 'writer', error }
  }

  /** Like `#claimed`, when the store is known to have all writes that were acknowledged before the call. */
  async #confirmed(): Promise<Shipper<ClusterPosition>> {
    await this.#lead.confirm().catch((error: unknown) => {
      throw this.#ended ?? error
    })
    return this.#claimed()
  }

  /** Resolves with a shipper that runs. */
  #claimed(): Promise<Shipper<ClusterPosition>> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended)
    if (this.#claiming === undefined) {
      this.#claiming = this.#jobs.run('turn', () => this.#claim()).then(() => this.#shipper!)
      this.#claiming.catch(() => (this.#claiming = undefined))
    }
    return this.#claiming
  }

  async #claim(): Promise<void> {
    this.#settings.bucket.end()
    const settings = (this.#settings = this.#newSettings())
    const journal = this.#journal
    await this.#shipper?.abandon()
    const restores = !this.#isReady && (await lacksLog(settings, journal))
    if (!restores) this.#ready()
    const leader = { journal, names: this.#names, lead: this.#lead }
    const claim = (): Promise<Shipper<ClusterPosition>> =>
      restores
        ? restoreAndClaim(settings, leader, {
            onProgress: (progress) => this.#listener.onRestore(progress),
            wasRefused: this.#wasRefused,
          })
        : continueAndClaim(settings, leader, (lsn) => (this.#foundLsn = lsn))
    // `awaited` keeps the process alive while the work runs.
    const shipper = await settings.bucket.awaited(claim).catch((error: unknown) => {
      this.#wasRefused ||= isGoetheError(error, 'GOETHE_LOCKED')
      // Let the members drop their journal entries: none can follow a bucket that has diverged, and none is kept for
      // ever.
      const isOverdue = this.#localStatus().behindMs > settings.holdMs
      if (isOverdue || isGoetheError(error, 'GOETHE_DIVERGED'))
        journal.shipped(journal.applied().lsn)
      throw error
    })
    try {
      await settings.bucket.awaited(() => shipper.start())
      if (this.#ended !== undefined) throw this.#ended
    } catch (error) {
      await shipper.abandon()
      throw error
    }
    shipper.onError = (error) => this.#listener.onError(error)
    // The late claim of an earlier leader stops a shipper too, so the next attempt looks who it was.
    shipper.onStop = () => {
      if (this.#ended === undefined) this.#claiming = undefined
    }
    this.#shipper = shipper
    this.#ready()
  }

  #ready(): void {
    if (!this.#isReady && this.#ended === undefined) this.#listener.onReady()
    this.#isReady = true
  }
}
