/**
 * The records of the cursors that this process changes. It has a record as soon as a commit is about to write it, so
 * that several changes in one commit build on each other.
 */
import { newCursor } from '../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { BoundedMap } from '../../contract/support/bounded-map.js'
import { cursorStatesMax } from './tuning.js'
import type { CursorState, StoredCursors } from './stored-cursors.js'

export class CursorCache {
  readonly #stored: StoredCursors
  readonly #states = new Map<string, CursorState>()
  readonly #loads = new Map<string, Promise<CursorState>>()
  /** The last sessions of deleted cursors, because a new cursor with the same name must not reuse a session. */
  readonly #deletedSessions = new BoundedMap<string, number>(cursorStatesMax)

  constructor(stored: StoredCursors) {
    this.#stored = stored
  }

  get isFull(): boolean {
    return this.#states.size > cursorStatesMax
  }

  /** The cached cursors, each as `topic:consumer`. */
  names(): Iterable<string> {
    return this.#states.keys()
  }

  peek(topic: string, consumer: string): CursorRecord | undefined {
    return this.#states.get(`${topic}:${consumer}`)?.record
  }

  clear(): void {
    this.#states.clear()
  }

  /** Drops a cursor that is being deleted, and keeps its last session. */
  forget(topic: string, consumer: string): void {
    const name = `${topic}:${consumer}`
    const session = this.#states.get(name)?.record.session
    this.#states.delete(name)
    if (session !== undefined) this.#deletedSessions.set(name, session)
  }

  /** The session with which a new cursor of this name begins. */
  firstSession(topic: string, consumer: string): number {
    return this.#newRecord(topic, `${topic}:${consumer}`).session
  }

  /** The changes of one commit share a read, so that they continue in their order. */
  load(topic: string, consumer: string): Promise<CursorState> {
    const name = `${topic}:${consumer}`
    const known = this.#loads.get(name) ?? this.#states.get(name)
    if (known !== undefined) return Promise.resolve(known)
    const load = this.#readState(topic, consumer, name)
    this.#loads.set(name, load)
    const end = (): boolean => this.#loads.delete(name)
    load.then(end, end)
    return load
  }

  async #readState(topic: string, consumer: string, name: string): Promise<CursorState> {
    const stored = await this.#stored.read(topic, consumer)
    const record = stored?.record ?? this.#newRecord(topic, name)
    const state = { topic, consumer, record, deltas: stored?.deltas }
    this.#states.set(name, state)
    return state
  }

  #newRecord(topic: string, name: string): CursorRecord {
    const record = newCursor(topic)
    const deleted = this.#deletedSessions.get(name)
    return deleted === undefined ? record : { ...record, session: deleted + 1 }
  }
}
