/**
 * Decides which writes of a consumer's cursor are synced for the sake of its acks.
 *
 * A retry waits for a write that counts its attempt (`early-starts.ts`), and that write also carries the acks of earlier
 * jobs. If it were synced, a worker could start only one job for each sync. So while jobs start back to back, their
 * writes skip the sync. The acks then wait for a later write that is synced, which comes once the starts pause.
 *
 * A start that follows a pause is synced together with its acks. So a worker with one slow handler needs no further write.
 * The start of a last attempt is always synced.
 * On plain LevelDB, the writes of a cursor with deltas are synced anyway; see `Store.maySkipSync`.
 */
import { nextTurn } from '../../../../contract/support/next-turn.js'
import { unsyncedAcksMsMax, unsyncedWritesMax } from '../tuning.js'

/** `lazy` has no acks. `deferred` has some, and a later write is synced for them. */
export type WriteKind = 'lazy' | 'deferred' | 'synced'

/** The acks that were written without a sync. */
interface UnsyncedAcks {
  readonly sinceMs: number
  writes: number
  resolve(synced: Promise<void>): void
}

interface CursorWrites {
  /** False if no write of the store waits for the disk, so that there is nothing to share. */
  readonly waitsForDisk: boolean
  elapsedMs(): number
  /** Makes a synced write. */
  sync(): Promise<void>
  /** Resolves when the acks are durable although a synced write has failed with this error. Otherwise it rejects. */
  recover(error: unknown): Promise<void>
}

export class AckSyncs {
  readonly #cursor: CursorWrites
  #unsynced: UnsyncedAcks | undefined
  #synced: Promise<void> | undefined
  /** What the next write carries. A quick start has followed the last one within a turn of the event loop. */
  #hasAck = false
  #hasStart = false
  #hasQuickStart = false
  /** True from the end of a write with a start until the event loop has had a turn. */
  #followsStart = false
  #writesInFlight = 0
  #awaitsTurn = false

  constructor(cursor: CursorWrites) {
    this.#cursor = cursor
  }

  /** Resolves when all acks are synced whose writes have begun. */
  get synced(): Promise<void> | undefined {
    return this.#synced
  }

  /** True if some acks may still need a write that nobody has asked for. */
  get owesSync(): boolean {
    return this.#unsynced !== undefined || (this.#hasAck && this.#hasQuickStart)
  }

  noteAck(): void {
    this.#hasAck = true
  }

  /** A job waits for the next write before it begins. */
  noteStart(): void {
    this.#hasStart = this.#cursor.waitsForDisk
    this.#hasQuickStart ||= this.#followsStart
  }

  /** Runs a write, which calls `decide` once it knows what it carries. */
  track(write: (decide: (mustSync: boolean) => WriteKind) => Promise<void>): Promise<void> {
    let hasStart = false
    this.#writesInFlight++
    const written: Promise<void> = write((mustSync) => {
      hasStart = this.#hasStart
      const kind = mustSync ? 'synced' : this.#kindOfNext()
      this.#hasAck = this.#hasStart = this.#hasQuickStart = false
      if (kind === 'deferred') this.#defer()
      else if (kind === 'synced') this.#settleWith(written)
      return kind
    })
    const end = (): void => {
      this.#writesInFlight--
      this.#followsStart ||= hasStart
      if (hasStart || this.#unsynced !== undefined) void this.#afterTurn()
    }
    written.then(end, end)
    return written
  }

  #kindOfNext(): WriteKind {
    const unsynced = this.#unsynced
    if (!this.#hasAck && unsynced === undefined) return 'lazy'
    const isDue =
      unsynced !== undefined &&
      (unsynced.writes >= unsyncedWritesMax ||
        this.#cursor.elapsedMs() - unsynced.sinceMs >= unsyncedAcksMsMax)
    return this.#hasQuickStart && !isDue ? 'deferred' : 'synced'
  }

  #defer(): void {
    if (this.#unsynced === undefined) {
      const sinceMs = this.#cursor.elapsedMs()
      const synced = new Promise<void>((resolve) => {
        this.#unsynced = { sinceMs, writes: 0, resolve }
      })
      this.#synced = synced.catch((error: unknown) => this.#cursor.recover(error))
      // The callers of `ack` get the error, unless their own write has failed first.
      this.#synced.catch(() => undefined)
    }
    this.#unsynced!.writes++
  }

  #settleWith(write: Promise<void>): void {
    this.#unsynced?.resolve(write)
    this.#unsynced = undefined
  }

  /** If the turn brings no further write, the starts have paused. */
  async #afterTurn(): Promise<void> {
    if (this.#awaitsTurn) return
    this.#awaitsTurn = true
    await nextTurn()
    this.#awaitsTurn = this.#followsStart = false
    if (this.#unsynced !== undefined && this.#writesInFlight === 0)
      this.#settleWith(this.#cursor.sync())
  }
}
