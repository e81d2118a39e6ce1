import { type Clock, GoetheError } from '@goethe/core'
import { verifyLevelFiles, verifyPinnedLevel } from '@goethe/store'
import type { AbstractSnapshot } from 'abstract-level'
import type { AppliedStore } from '../applied-store.js'
import { isStoreDamage } from '../damage.js'
import type { JournalPosition } from '../replica/position.js'
import { encodeSnapshotFrame } from './snapshot-codec.js'
import { type SnapshotRequest, decodeSnapshotRequest } from './snapshot-request.js'
import type { SnapshotEntry } from '../snapshot-source.js'

/** Bytes of entries after which a message is complete. */
const frameBytes = 256 * 1024

/** How long the snapshot of a broken transfer is kept, so that the transfer can continue. */
const keptMs = 30_000

/** The most transfers at a time. Each keeps old data of the store alive. */
const sessionsMax = 4

/** One transfer. After a broken connection, the receiver names its id to continue with the same snapshot. */
interface Session {
  readonly id: string
  readonly store: AppliedStore
  readonly snapshot: AbstractSnapshot
  readonly applied: JournalPosition
  busy: boolean
  /** Cancels the timer that ends an idle session. */
  forget: () => void
}

interface SnapshotSenderOptions {
  store(): AppliedStore
  /** The epoch in which this member leads; undefined if it does not lead. */
  leads(): number | undefined
  readonly clock: Clock
  newId(): string
}

/**
 * Sends the store of a leader to members that its journal no longer reaches (rule 10 in docs/internals/replication.md).
 * A member that *heals* replaces its damaged store, and may ask any member for that.
 */
export class SnapshotSender {
  readonly #options: SnapshotSenderOptions
  readonly #sessions = new Map<string, Session>()

  constructor(options: SnapshotSenderOptions) {
    this.#options = options
  }

  /**
   * Returns the frames for a request: the header, the entries, the end.
   *
   * Rejects with GOETHE_NOT_LEADER if this member does not lead the requested epoch, with
   * GOETHE_LIMIT if too many transfers are under way, and with GOETHE_CANCELLED if the requested
   * session is not available any more.
   */
  async *send(request: Uint8Array): AsyncGenerator<Uint8Array, void, undefined> {
    const asked = decodeSnapshotRequest(request)
    if (asked.heals !== true && asked.epoch !== this.#options.leads()) {
      throw new GoetheError(
        'GOETHE_NOT_LEADER',
        `A snapshot was asked for in epoch ${asked.epoch}, in which this member does not lead`,
      )
    }
    const session = await this.#session(asked)
    session.busy = true
    session.forget()
    let complete = false
    try {
      const { applied, id } = session
      if (asked.session === undefined) await checkLevelTables(session.store)
      yield encodeSnapshotFrame({ type: 'header', applied, session: id })
      yield* framesOf(session, asked)
      complete = true
    } catch (error) {
      if (isStoreDamage(error)) session.store.noteDamage(error)
      throw error
    } finally {
      session.busy = false
      if (complete) await this.#end(session)
      else this.#endLater(session)
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sessions.values()].map((session) => this.#end(session)))
  }

  async #session({ session: id }: SnapshotRequest): Promise<Session> {
    if (id === undefined) return this.#begin()
    const known = this.#sessions.get(id)
    if (known !== undefined && !known.busy) return known
    throw new GoetheError(
      'GOETHE_CANCELLED',
      'The snapshot is no longer available: request a new one',
    )
  }

  async #begin(): Promise<Session> {
    const idle = [...this.#sessions.values()].filter(({ busy }) => !busy)
    await Promise.all(idle.map((session) => this.#end(session)))
    if (this.#sessions.size >= sessionsMax) {
      throw new GoetheError(
        'GOETHE_LIMIT',
        `${sessionsMax} snapshots are being sent already; retry later`,
      )
    }
    const store = this.#options.store()
    const snapshot = store.root.snapshot()
    const applied = await store.positionAt(snapshot)
    const id = this.#options.newId()
    const forget = (): void => undefined
    const session = { id, store, snapshot, applied, busy: false, forget }
    this.#sessions.set(id, session)
    return session
  }

  #endLater(session: Session): void {
    session.forget = this.#options.clock.setTimer(
      () => {
        if (!session.busy) void this.#end(session)
      },
      keptMs,
      'background',
    )
  }

  async #end(session: Session): Promise<void> {
    session.forget()
    if (this.#sessions.delete(session.id)) await session.snapshot.close()
  }
}

/** LevelDB reads without its checksums, so damage in its files would spread to the receiver. */
async function checkLevelTables({ root }: AppliedStore): Promise<void> {
  // The files of other databases are unknown.
  if (root.location === undefined || root.verifyFiles === undefined) return
  const { directory, location } = root
  const problems = directory ? verifyPinnedLevel(directory) : verifyLevelFiles(location)
  for await (const { message } of problems) {
    throw new GoetheError('GOETHE_CORRUPT', message)
  }
}

async function* framesOf(
  { store, snapshot }: Session,
  { after, entriesBefore }: SnapshotRequest,
): AsyncGenerator<Uint8Array, void, undefined> {
  await using iterator = store.level.iterator<Uint8Array, Uint8Array>({
    ...(after !== undefined && { gt: after }),
    snapshot,
    keyEncoding: 'view',
    valueEncoding: 'view',
    // An option of classic-level, which other databases ignore.
    ...{ highWaterMarkBytes: frameBytes },
  })
  let count = entriesBefore
  let frame: SnapshotEntry[] = []
  let bytes = 0
  for (;;) {
    const entries = await iterator.nextv(1000)
    if (entries.length === 0) break
    for (const entry of entries) {
      frame.push(entry)
      bytes += entry[0].length + entry[1].length
      count++
      if (bytes < frameBytes) continue
      yield encodeSnapshotFrame({ type: 'entries', entries: frame })
      frame = []
      bytes = 0
    }
  }
  if (frame.length > 0) yield encodeSnapshotFrame({ type: 'entries', entries: frame })
  yield encodeSnapshotFrame({ type: 'end', entries: count })
}
