import { type Commit, type GoetheError, type LogStatus } from '@goethe/core'
import type { PostgresLog, PostgresLogStatus } from '@goethe/postgres'
import type { LogProgress, ServerAccess } from '@goethe/postgres/served'
import { ReopenableLog } from '../store/reopenable-log.js'
import type { ServedLog } from '../store/served-log.js'

interface ServedPostgresLogOptions {
  readonly log: PostgresLog
  readonly access: ServerAccess
  /** The status at the opening. */
  readonly first: PostgresLogStatus & LogProgress
  refusal(): GoetheError | undefined
  isWritable(): boolean
}

/** A log in PostgreSQL as the services use it. Its `status` tells what the last `confirm` has found. */
export class ServedPostgresLog extends ReopenableLog {
  readonly #options: ServedPostgresLogOptions
  readonly #totals = { commits: 0, appendedEvents: 0, appendedBytes: 0 }
  #progress: LogProgress
  /**
   * The calls of `confirm` have numbers, because an earlier one may get its response later, and must not overwrite a
   * newer result.
   */
  #asked = 0
  #answered = 0

  constructor(options: ServedPostgresLogOptions) {
    const { log, first, refusal } = options
    super({
      id: () => log.id,
      // Its readers and cursors have what a server needs, although their public types hide it.
      current: () => log as unknown as ServedLog,
      refusal,
      appendRefusal: refusal,
      // The log waits only for the erasures that are pending at the call, so it needs no `upTo`.
      waitForErasure: (given) => log.waitForErasure({ signal: given?.signal }),
      close: () => log.close(),
    })
    this.#options = options
    this.#progress = first
  }

  /** Adds a commit of this process to the totals of `status`. */
  count({ events, bytes }: Commit): void {
    this.#totals.commits++
    this.#totals.appendedEvents += events
    this.#totals.appendedBytes += bytes
  }

  override async confirm(): Promise<void> {
    const number = ++this.#asked
    const progress = await this.#options.access.progress()
    if (number < this.#answered) return
    this.#answered = number
    this.#progress = progress
  }

  override status(): LogStatus {
    const { first, isWritable } = this.#options
    // Only a log in a directory has these.
    const unused = { waitingAppends: 0, recentBytes: 0, storeReads: 0 }
    return { ...first, ...this.#progress, ...this.#totals, ...unused, writable: isWritable() }
  }
}
