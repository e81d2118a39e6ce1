/**
 * Protects cursors from a session or an event that only another history of the log had. That is most likely with a
 * bucket, whose writer goes on beside its successor while it is cut off.
 */
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { type Point, pointOfText } from '../../contract/arguments/history-point.js'
import { type CheckedTopics, wholeLog } from '../../contract/arguments/position.js'
import { dateOf } from '../../contract/clock.js'
import { GoetheError } from '../../contract/errors.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { IdSpan } from '../format/pack.js'
import { type Lineage, includes } from '../../contract/history/lineage.js'
import { BoundedMap } from '../../contract/support/bounded-map.js'
import { cursorStatesMax, removedRangesMax } from './tuning.js'

interface GuardContext {
  /** False without a bucket, and in a cluster, which never takes back what a reader has seen. */
  isReplaceable(): boolean
  now(): bigint
  lastId(): bigint
  /** The history of this log, with which a point can be compared. */
  lineage(): Lineage
  /** The id of the first event at or after this one. */
  nextId(topics: CheckedTopics, id: bigint): Promise<bigint | undefined>
  committedId(topics: string, consumer: string): Promise<bigint | undefined>
}

export class TakeoverGuard {
  readonly #context: GuardContext
  /** The ids that the latest trims and deletions have removed since the log was opened. */
  readonly #removed: IdSpan[] = []
  /** The highest id of the removals that have dropped out of that list. */
  #forgottenId = 0n
  /** The latest session of each cursor that a read has begun, with the log's last id at that moment. */
  readonly #reads = new BoundedMap<string, { session: number; lastId: bigint }>(cursorStatesMax)

  constructor(context: GuardContext) {
    this.#context = context
  }

  /**
   * Sessions follow the clock, because a count would repeat after a restore or a deletion, and on two writers of a bucket.
   * Only the first session of a cursor without a bucket is 1, as the manual's examples expect.
   */
  nextSession({ session }: CursorRecord): number {
    const context = this.#context
    if (session === 0 && !context.isReplaceable()) return 1
    return Math.max(session + 1, dateOf(context.now()).getTime())
  }

  /** Like `nextSession`, for a read, whose owner may keep the session. */
  nextReadSession(topic: string, consumer: string, record: CursorRecord): number {
    const session = this.nextSession(record)
    this.#reads.set(`${topic}:${consumer}`, { session, lastId: this.#context.lastId() })
    return session
  }

  /**
   * True if each backup with this session has the events up to this id too. Otherwise a restored log would accept the
   * commit of an event that it has lost, and the cursor would skip others.
   */
  isCovered(topic: string, consumer: string, session: number, id: bigint): boolean {
    const read = this.#reads.get(`${topic}:${consumer}`)
    return read?.session === session && id <= read.lastId
  }

  /** Call it before the events are gone. */
  noteRemoved(blocks: readonly IdSpan[], throughId: bigint): void {
    if (!this.#context.isReplaceable()) return
    for (const { firstId, lastId } of blocks) {
      this.#removed.push({ firstId, lastId: lastId < throughId ? lastId : throughId })
    }
    for (const { lastId } of this.#removed.splice(0, this.#removed.length - removedRangesMax)) {
      if (lastId > this.#forgottenId) this.#forgottenId = lastId
    }
  }

  /**
   * Rejects with GOETHE_EVENT_NOT_FOUND if the event may be another writer's, and the commit would pass others. Only
   * the point of its read tells that for certain, because two writers can give out the same id.
   */
  async checkCommit(
    { name, selector }: CursorTopics,
    consumer: string,
    id: bigint,
    point?: string,
  ): Promise<void> {
    const context = this.#context
    if (!context.isReplaceable()) return
    const isForeign = point !== undefined && (await this.#isForeign(id, pointOfText(point)!))
    // A cursor of one topic looks up the event itself.
    if (!isForeign && (selector.type === 'topic' || (await this.#knows(id)))) return
    const committedId = (await context.committedId(name, consumer)) ?? 0n
    const openId = await context.nextId(selector, committedId + 1n)
    if (openId === undefined || openId > id) return
    throw new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `Event ${id} may come from a replaced writer of the bucket. The commit could skip ` +
        'events, so read from the cursor again',
    )
  }

  /** True if the read has left this log's history, perhaps before it reached the id. */
  async #isForeign(id: bigint, point: Point): Promise<boolean> {
    const lineage = this.#context.lineage()
    // `includes` tells whether the history goes through a point, and is undefined if its spans do not tell.
    if (id > point.lastId || (await includes(lineage, point)) !== false) return false
    return (await includes(lineage, { ...point, lastId: id })) !== true
  }

  /** Whether this log has the event, or may have removed it. */
  async #knows(id: bigint): Promise<boolean> {
    if (id <= 0n || id > this.#context.lastId()) return false
    return (
      (await this.#context.nextId(wholeLog(), id)) === id ||
      id <= this.#forgottenId ||
      this.#removed.some(({ firstId, lastId }) => firstId <= id && id <= lastId)
    )
  }
}
