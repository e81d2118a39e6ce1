/**
 * The store of a single server. After a failed write, the state of the disk is unknown until the
 * log is reopened, so the server does that as soon as the disk has space. Readers of the previous
 * log then end with GOETHE_CLOSED, and clients continue to read from the new one.
 */
import { type Commit, type EventLog, GoetheError, isGoetheError } from '@goethe/core'
import type { DiskGuard } from './disk-guard.js'
import { warnOfHeldRetention } from './held-retention.js'
import type { Logger } from '../observe/log-writer.js'
import { logConsumers } from './log-consumers.js'
import type { LogStore, StoreState } from './log-store.js'
import { isDamage } from '@goethe/store'
import { ReopenableLog } from './reopenable-log.js'
import type { ServedLog } from './served-log.js'

interface ServedStoreOptions {
  /** Opens the log: at the start, and again after a failure. */
  open(): Promise<EventLog>
  guard: Pick<DiskGuard, 'canReopen' | 'reason' | 'refusal'>
  logger: Logger
  /** The retry delay in refusals while the log is not available. */
  retryDelayMs: number
  onCommit?(commit: Commit): void
}

export class ServedStore implements LogStore {
  /** Always passes calls to the current log. */
  readonly log: ServedLog
  readonly #options: ServedStoreOptions
  #current: EventLog | undefined
  #failure: GoetheError | undefined
  #reopening: Promise<void> | undefined
  #closing: Promise<void> | undefined

  private constructor(options: ServedStoreOptions, opened: EventLog) {
    this.#options = options
    this.#use(opened)
    this.log = new ReopenableLog({
      id: () => opened.id,
      current: () => this.#open(),
      refusal: () => this.#refusal(),
      appendRefusal: () => this.#refusal() ?? options.guard.refusal(),
      close: () => this.close(),
    })
  }

  /** Rejects as `options.open` does, because there is nothing to serve without a log. */
  static async open(options: ServedStoreOptions): Promise<ServedStore> {
    return new ServedStore(options, await options.open())
  }

  /** False while the log is being reopened, and once it is closed. */
  get isReadable(): boolean {
    return this.#current !== undefined
  }

  get refusal(): GoetheError | undefined {
    return this.#refusal()
  }

  get state(): StoreState {
    if (this.#closing !== undefined) return { type: 'closed' }
    if (this.#failure !== undefined) {
      const type = this.#current !== undefined && isDamage(this.#failure) ? 'read-only' : 'failed'
      return { type, reason: this.#failureReason(this.#failure), cause: causeOf(this.#failure) }
    }
    const { reason } = this.#options.guard
    return reason === undefined ? { type: 'open' } : { type: 'read-only', reason }
  }

  /**
   * Reopens a failed log if that can help: the disk must have space, and the store must not be
   * damaged. Call this periodically.
   */
  async recover(): Promise<void> {
    if (this.#failure === undefined || this.#closing !== undefined) return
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
    await this.#reopening
    const log = this.#current
    this.#current = undefined
    await log?.close()
  }

  async #reopen(): Promise<void> {
    const { open, logger } = this.#options
    const before = this.#current
    this.#current = undefined
    try {
      await before?.close()
    } catch (error) {
      logger.warn({ error }, 'The failed log could not be closed')
    }
    try {
      this.#use(await open())
      this.#failure = undefined
      logger.info('The log was opened again and accepts appends')
    } catch (error) {
      this.#failure = asGoetheError(error)
      logger.error({ error }, 'The log could not be opened again')
    }
  }

  #use(log: EventLog): void {
    const { logger, onCommit } = this.#options
    this.#current = log
    log.on('error', (error) => {
      if (!isGoetheError(error, 'GOETHE_WRITE_FAILED') || this.#current !== log) {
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

  #open(): EventLog {
    if (this.#current !== undefined) return this.#current
    if (this.#closing !== undefined) throw new GoetheError('GOETHE_CLOSED', 'The log is closed')
    throw new GoetheError('GOETHE_UNAVAILABLE', 'The log is being opened again', {
      cause: this.#failure,
      details: { retryDelayMs: this.#options.retryDelayMs },
    })
  }

  /**
   * Returns why the log accepts no writes at all. A write that gets this error was not executed.
   */
  #refusal(): GoetheError | undefined {
    if (this.#failure === undefined || this.#closing !== undefined) return undefined
    return new GoetheError('GOETHE_READ_ONLY', this.#failureReason(this.#failure), {
      cause: this.#failure,
      details: { retryDelayMs: this.#options.retryDelayMs },
    })
  }

  #failureReason(failure: GoetheError): string {
    const { guard } = this.#options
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

function causeOf({ cause, message }: GoetheError): string {
  return cause instanceof Error ? cause.message : message
}

function asGoetheError(error: unknown): GoetheError {
  if (isGoetheError(error)) return error
  return new GoetheError('GOETHE_INVALID_STORE', (error as Error).message, { cause: error })
}
