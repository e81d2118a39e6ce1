/**
 * A client keeps its session when another server takes over the bucket. It may then commit an event that only the
 * replaced writer had. A cursor of several topics would accept that id, and so skip the successor's earlier events.
 * Sessions that began here need no check: they may commit an event that was removed meanwhile.
 */
import type { CursorTopics } from '../arguments/cursor-topics.js'
import { type CheckedTopics, checkReadTopics } from '../arguments/position.js'
import { GoetheError } from '../errors.js'
import { cursorStatesMax } from '../tuning.js'

interface SessionContext {
  hasBucket(): boolean
  lastId(): bigint
  /** The id of the first event at or after this one. */
  nextId(topics: CheckedTopics, id: bigint): Promise<bigint | undefined>
  committedId(topics: string, consumer: string): Promise<bigint | undefined>
}

export class InheritedSessions {
  readonly #context: SessionContext
  /** For an inherited session, the last id at its first commit. Once it commits a later event, it reads from this log. */
  readonly #sessions = new Map<string, bigint | 'own'>()

  constructor(context: SessionContext) {
    this.#context = context
  }

  /** Call it when a reader takes over the cursor. */
  noteOwn(topics: CursorTopics, consumer: string): void {
    if (this.#isAtRisk(topics)) this.#note(`${topics.name}:${consumer}`, 'own')
  }

  /** Rejects with GOETHE_EVENT_NOT_FOUND if the commit may skip events. */
  async check(topics: CursorTopics, consumer: string, id: bigint): Promise<void> {
    if (!this.#isAtRisk(topics)) return
    const context = this.#context
    const name = `${topics.name}:${consumer}`
    const sinceId = this.#sessions.get(name) ?? context.lastId()
    this.#note(name, sinceId)
    if (sinceId === 'own') return
    const isInRange = id > 0n && id <= context.lastId()
    if (isInRange && (await context.nextId(checkReadTopics('*'), id)) === id) {
      if (id > sinceId) this.noteOwn(topics, consumer)
      return
    }
    const committedId = (await context.committedId(topics.name, consumer)) ?? 0n
    const openId = await context.nextId(topics.selector, committedId + 1n)
    if (openId === undefined || openId > id) return
    throw new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `The log has no event ${id}, which may come from a replaced writer of the bucket. The commit could skip ` +
        'events, so read from the cursor again',
    )
  }

  #isAtRisk({ selector }: CursorTopics): boolean {
    return selector.type !== 'topic' && this.#context.hasBucket()
  }

  #note(name: string, state: bigint | 'own'): void {
    const sessions = this.#sessions
    sessions.delete(name)
    if (sessions.set(name, state).size > cursorStatesMax)
      sessions.delete(sessions.keys().next().value!)
  }
}
