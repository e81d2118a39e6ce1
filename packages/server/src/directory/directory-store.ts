/**
 * The store of a single server. After a failed write, the state of the disk is unknown until the
 * log is reopened, so the server does that as soon as the disk has space. Readers of the previous
 * log then end with GOETHE_CLOSED, and clients continue to read from the new one.
 */
import { type Commit, type EventLog, GoetheError, isGoetheError } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { hasSuccessor } from './configured-bucket.js'
import type { DiskGuard } from './disk-guard.js'
import { warnOfHeldRetention } from './held-retention.js'
import type { Logger } from '../observe/log-writer.js'
import { logConsumers } from '../store/log-consumers.js'
import type { LogStore, StoreState } from '../store/log-store.js'
import { isDamage } from '@goethe/store'
import { ReopenableLog } from '../store/reopenable-log.js'
import type { ServedLog } from '../store/served-log.js'

interface DirectoryStoreOptions {
  /** Opens the log: at the start, and again after a failure. */
  open(): Promise<EventLog>
  /** Rejects while the bucket does not answer. Until it does, the failed log stays open for its readers. */
  ping?(signal: AbortSignal): Promise<unknown>
  /** True while the path of the log leads to another directory. The server waits for its own. */
  isReplaced?(): boolean
  guard: Pick<DiskGuard, 'canReopen' | 'reason' | 'refusal'>
  logger: Logger
  /** The retry delay in refusals while the log is not available. */
  retryDelayMs: number
  readonly bucketWarnings?: readonly string[] | undefined
  onCommit?(commit: Commit): void
}

const successorRetryMs = 200
const replicaReason = 'This server is a replica of a bucket, so it takes no writes; ask the writer'

export class DirectoryStore implements LogStore {
  /** Always passes calls to the current log. */
  readonly log: ServedLog
  readonly fenced: Promise<GoetheError>
  readonly #options: DirectoryStoreOptions
  readonly #isReplica: boolean
  readonly #ending = new AbortController()
  readonly #fencing = Promise.withResolvers<GoetheError>()
  #isFenced = false
  #hasBucketFailed = false
  #current: EventLog | undefined
  #failure: GoetheError | undefined
  /** The last point in the history of the log that this server has closed. The reopened log must include it. */
  #servedPoint: string | undefined
  #reopening: Promise<void> | undefined
  #closing: Promise<void> | undefined

  private constructor(options: DirectoryStoreOptions, opened: EventLog) {
    this.#options = options
    this.fenced = this.#fencing.promise
    this.#isReplica = opened.bucket?.status().role === 'replica'
    this.#use(opened)
    this.log = new ReopenableLog({
      id: () => opened.id,
      current: () => this.#currentLog(),
      refusal: () => this.#refusal(),
      appendRefusal: () => this.#refusal() ?? options.guard.refusal(),
      close: () => this.close(),
    })
  }

  /** Rejects as `options.open` does, because there is nothing to serve without a log. */
  static async open(options: DirectoryStoreOptions): Promise<DirectoryStore> {
    return new DirectoryStore(options, await options.open())
  }

  /** False while the log is being reopened, and once it is replaced or closed. */
  get isReadable(): boolean {
    return this.#current !== undefined && !this.#isFenced
  }

  /** Also true while no log is open, because the last attempt to open it with its bucket has not succeeded. */
  get isBucketFailing(): boolean {
    return this.#current === undefined || this.#current.bucket?.status().error !== undefined
  }

  get bucketWarnings(): readonly string[] | undefined {
    return this.#options.bucketWarnings
  }

  get refusal(): GoetheError | undefined {
    return this.#refusal()
  }

  get state(): StoreState {
    if (this.#closing !== undefined) return { type: 'closed' }
    if (this.#failure !== undefined) {
      const isWaiting =
        (isDamage(this.#failure) && !hasStopped(this.#failure)) ||
        (this.#hasBucketStopped() && !this.#isFenced)
      const type = this.#current !== undefined && isWaiting ? 'read-only' : 'failed'
      return { type, reason: this.#failureReason(this.#failure), cause: causeOf(this.#failure) }
    }
    const reason = this.#isReplica ? replicaReason : this.#options.guard.reason
    return reason === undefined ? { type: 'open' } : { type: 'read-only', reason }
  }

  /**
   * Reopens a failed log if that can help: the disk must have space, and the store must not be
   * damaged. Call this periodically.
   */
  async recover(): Promise<void> {
    if (
      this.#hasBucketFailed &&
      this.#current?.bucket?.status().error === undefined &&
      this.#failure === undefined
    ) {
      this.#hasBucketFailed = false
      this.#options.logger.info('The bucket works again')
    }
    if (this.#failure === undefined || this.#closing !== undefined || this.#isFenced) return
    if (!this.#options.guard.canReopen) return
    if (this.#current !== undefined && isDamage(this.#failure)) return
    this.#reopening ??= this.#reopen().finally(() => {
      this.#reopening = undefined
    })
    await this.#reopening
  }

  /** Finishes the accepted work and closes the log. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    this.#ending.abort()
    await this.#reopening
    const log = this.#current
    this.#current = undefined
    await log?.close()
  }

  async #reopen(): Promise<void> {
    const { open, ping, logger } = this.#options
    try {
      if (ping !== undefined) await ping(this.#ending.signal)
    } catch (error) {
      if (this.#closing === undefined) logger.error({ error }, 'The server waits for its bucket')
      return
    }
    const before = this.#current
    this.#current = undefined
    // A closed log tells no point.
    this.#servedPoint = (await before?.history().catch(() => undefined))?.point ?? this.#servedPoint
    try {
      await before?.close()
    } catch (error) {
      logger.warn({ error }, 'The failed log could not be closed')
    }
    try {
      this.#use(await this.#sameLog(await open()))
      this.#failure = undefined
      logger.info(`The log was opened again${this.#isReplica ? '' : ' and accepts appends'}`)
    } catch (error) {
      this.#failure = asGoetheError(error)
      if (hasSuccessor(error)) this.#fence(this.#failure)
      else logger.error({ error }, 'The log could not be opened again')
    }
  }

  /** The positions of clients mean nothing in another log, or in an older copy of this one. */
  async #sameLog(log: EventLog): Promise<EventLog> {
    try {
      if (log.id !== this.log.id)
        throw anotherLog(`The directory now has the log ${log.id} instead of ${this.log.id}`)
      if ((await log.history({ includes: this.#servedPoint })).includes === false)
        throw anotherLog(
          'The directory now has a copy of the log that lacks changes of this server',
        )
      return log
    } catch (error) {
      await log.close()
      throw error
    }
  }

  #fence(error: GoetheError): void {
    if (this.#isFenced) return
    this.#isFenced = true
    this.#failure = error
    this.#options.logger.error(
      { error },
      'Another writer has the bucket: this server takes no more writes',
    )
    this.#fencing.resolve(error)
  }

  #hasBucketStopped(): boolean {
    return this.#current?.bucket?.status().role === 'stopped'
  }

  /** Returns false if the error is not about the bucket. */
  #onBucketError(log: EventLog, error: Error): boolean {
    const { logger } = this.#options
    const status = log.bucket?.status()
    if (status?.error === undefined || this.#current !== log || this.#closing !== undefined)
      return false
    const { code, message } = status.error
    if (status.role !== 'stopped') {
      if (message !== error.message) return false
      this.#hasBucketFailed = true
      logger.error({ error }, 'A request to the bucket failed; the server tries again')
    } else if (code === 'GOETHE_FENCED') this.#fence(new GoetheError(code, message))
    else if (this.#failure === undefined) {
      this.#failure = new GoetheError(code, message)
      logger.error({ error }, 'The log has lost its bucket until it is opened again')
    }
    return true
  }

  #use(log: EventLog): void {
    const { logger, onCommit } = this.#options
    this.#current = log
    log.on('error', (error) => {
      if (this.#onBucketError(log, error)) return
      if (this.#current !== log || !this.#endsWrites(log, error)) {
        logger.error({ error }, 'A maintenance task of the log failed')
        return
      }
      // Maintenance tasks report the same failure repeatedly.
      if (this.#failure !== undefined) return
      this.#failure = error
      logger.error({ error }, 'A write failed: the log rejects appends until it is opened again')
    })
    log.on('clock', ({ behindMs }) => {
      logger.warn({ behindMs }, 'The clock is behind the last id of the log')
    })
    logConsumers(log, logger)
    log.on('retentionHeld', (held) => {
      warnOfHeldRetention(logger, held)
    })
    if (onCommit !== undefined) log.on('commit', onCommit)
  }

  /** Maintenance tasks also report damaged events, which do not stop the log. */
  #endsWrites(log: EventLog, error: Error): error is GoetheError {
    if (isGoetheError(error, 'GOETHE_WRITE_FAILED')) return true
    return hasStopped(error) && !this.#isReplica && !log.status().writable
  }

  #currentLog(): EventLog {
    // A read would lack what the successor has acknowledged.
    if (this.#isFenced && this.#closing === undefined) throw this.#refusal()!
    if (this.#current !== undefined) return this.#current
    if (this.#closing !== undefined) throw new GoetheError('GOETHE_CLOSED', 'The log is closed')
    throw new GoetheError('GOETHE_UNAVAILABLE', 'The log is being opened again; retry later', {
      cause: this.#failure,
      details: { retryDelayMs: this.#options.retryDelayMs },
    })
  }

  /**
   * Returns why the log accepts no writes at all. A write that gets this error was not executed.
   */
  #refusal(): GoetheError | undefined {
    if (this.#isReplica) return new GoetheError('GOETHE_READ_ONLY', replicaReason)
    if (this.#failure === undefined || this.#closing !== undefined) return undefined
    // Clients retry this, and so reach the successor.
    if (this.#isFenced) {
      const details = { retryDelayMs: successorRetryMs }
      return new GoetheError('GOETHE_UNAVAILABLE', this.#failureReason(this.#failure), { details })
    }
    return new GoetheError('GOETHE_READ_ONLY', this.#failureReason(this.#failure), {
      cause: this.#failure,
      details: { retryDelayMs: this.#options.retryDelayMs },
    })
  }

  #failureReason(failure: GoetheError): string {
    const { guard } = this.#options
    if (this.#isFenced) return 'Another writer has taken over the bucket, so this server stops'
    if (this.#options.isReplaced?.())
      return 'The directory of the log was removed or replaced: put it back, or start the server again'
    if (this.#hasBucketStopped() && guard.canReopen)
      return 'The log has lost its bucket; the server opens it again when the bucket answers'
    if (this.#current !== undefined && hasStopped(failure))
      return 'The store is damaged and has stopped; restart the server, which corrects the damage or names the remedy'
    if (this.#current !== undefined && isDamage(failure)) {
      return (
        'The store is damaged, so the log is read-only; `goethe repair` copies what is intact ' +
        'into a new directory'
      )
    }
    const next = guard.canReopen
      ? 'the server opens it again soon'
      : 'the server waits for free disk space'
    return `A write to the log failed; ${next}`
  }
}

/** A store fails with this code when it has found a damaged table. It then refuses reads too. */
function hasStopped(failure: Error): boolean {
  return isGoetheError(failure, 'GOETHE_CORRUPT')
}

function anotherLog(what: string): GoetheError {
  const message = `${what}: restart the server to serve what the directory has now`
  return new GoetheError('GOETHE_INVALID_STORE', message)
}

function causeOf({ cause, message }: GoetheError): string {
  return isError(cause) ? cause.message : message
}

function asGoetheError(error: unknown): GoetheError {
  if (isGoetheError(error)) return error
  return new GoetheError('GOETHE_INVALID_STORE', (error as Error).message, { cause: error })
}
