/** Checks the database, and tells what the server can do with it. */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import type { DatabaseState, LogState } from '@goethe/postgres'
import type { Logger } from '../observe/log-writer.js'
import type { StoreState } from '../store/log-store.js'

export const checkIntervalMs = 1000

/** A commit holds the log's lock for milliseconds. A wait of this length means that its holder is stuck. */
const longLockWaitMs = 5000

/** A database that has the log. */
export type Inspected = DatabaseState & { readonly log: LogState }

interface DatabaseWatchOptions {
  readonly clock: Clock
  readonly logger: Logger
  inspect(): Promise<Inspected>
}

type WatchedState = Exclude<StoreState, { type: 'closed' }>

export class DatabaseWatch {
  /** The last answer of the database. */
  last: Inspected
  state: WatchedState
  isReachable = true
  readonly #options: DatabaseWatchOptions
  readonly #onFailure = new Set<() => void>()
  #stopTimer: (() => void) | undefined
  #checking: Promise<void> | undefined
  #isStopped = false

  constructor(first: Inspected, options: DatabaseWatchOptions) {
    this.last = first
    this.state = stateOf(first)
    this.#options = options
  }

  /** The log would retry a write for a long time. A refusal lets the client try another server. */
  get refusal(): GoetheError | undefined {
    if (this.state.type !== 'failed') return undefined
    const details = { retryDelayMs: checkIntervalMs }
    return new GoetheError('GOETHE_UNAVAILABLE', this.state.reason, { details })
  }

  /** Waits for work in the database, but only until a check fails. It ignores an error of the work. */
  async whileUsable(work: () => Promise<void>): Promise<void> {
    if (this.state.type === 'failed') return
    const { promise: ended, resolve: end } = Promise.withResolvers<void>()
    this.#onFailure.add(end)
    work().then(end, end)
    await ended
    this.#onFailure.delete(end)
  }

  stop(): void {
    this.#isStopped = true
    this.#stopTimer?.()
  }

  /** Checks at intervals, and calls `onAnswer` after each check that the database has answered. */
  repeat(onAnswer: () => void): void {
    const next = async (): Promise<void> => {
      await this.check()
      if (this.#isStopped) return
      if (this.state.type !== 'failed') onAnswer()
      this.repeat(onAnswer)
    }
    this.#stopTimer = this.#options.clock.setTimer(() => void next(), checkIntervalMs, 'background')
  }

  /** Callers share a running check. It never rejects. */
  check(): Promise<void> {
    return (this.#checking ??= this.#check().finally(() => (this.#checking = undefined)))
  }

  async #check(): Promise<void> {
    const { inspect, logger } = this.#options
    const before = this.state.reason
    try {
      // The database or a proxy may have closed the idle connection, which is no outage.
      this.last = await inspect().catch(inspect)
      this.isReachable = true
      this.state = stateOf(this.last)
    } catch (error) {
      this.isReachable = !isGoetheError(error, 'GOETHE_UNAVAILABLE')
      const reason = this.isReachable
        ? 'The server cannot use the log in its database'
        : 'The server cannot reach its database'
      this.state = { type: 'failed', reason, cause: (error as Error).message }
    }
    if (this.#isStopped) return
    const { type, reason, cause } = this.state
    if (reason !== before && reason === undefined) logger.info('The database takes appends again')
    else if (reason !== before) logger[type === 'failed' ? 'error' : 'warn']({ cause }, reason)
    if (type === 'failed') for (const end of this.#onFailure) end()
  }
}

function stateOf({ isReadOnly, log }: Inspected): WatchedState {
  if (isReadOnly) return { type: 'read-only', reason: 'The database is a standby or read-only' }
  if (log.isImporting) return { type: 'read-only', reason: 'An import is running or incomplete' }
  if (log.lockWaitMs < longLockWaitMs) return { type: 'open' }
  return {
    type: 'open',
    reason: "Appends are waiting, because a transaction has the log's lock",
    cause: `its pid in pg_stat_activity is ${log.lockHolder ?? 'unknown'}`,
  }
}
