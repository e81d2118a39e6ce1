/**
 * Decides whether the events that an append names in `unless` exist. Most of the time, memory or
 * the event index is enough to know that there are none. Otherwise the log reads them before it plans the commit.
 *
 * A part is the share of an append that goes to one topic. It is free if no event conflicts with it. A condition with
 * `needsAll` comes from a state that needs all events, so it also fails if its topics may have lost some.
 */
import type { AppendPart, CheckedConflict } from '../../contract/append/append-part.js'
import { type CheckedTopics, readsTopic } from '../../contract/arguments/position.js'
import {
  type Completeness,
  incompleteState,
  unlimitedTopicsOf,
} from '../../contract/history/completeness.js'
import type { GoetheError } from '../../contract/errors.js'
import { conflictWith, deletedSince } from '../../contract/append/refusals.js'
import type { LabelAges } from '../state/label-ages.js'
import type { LogEvent } from '../../contract/api/log-event.js'
import { type EventIndex, isDirect, surelyLacks } from '../store/event-index.js'
import type { TopicHead } from './topic-draft.js'

interface ConflictsContext {
  /** When each type and tag was last used. */
  ages: LabelAges
  index: EventIndex | undefined
  /** The last id of the log without the commits in flight. */
  storedId(): bigint
  /** The last id of the log after the commits in flight. */
  lastId(): bigint
  /** The end of a topic after the commits in flight; undefined if it is not known. */
  headOf(topic: string): Pick<TopicHead, 'lastId'> | undefined
  /** The first id that a topic has had; undefined if the topic is not stored. */
  createdIdOf(topic: string): bigint | undefined
  /** True if the log knows without a wait that the topic has no retention. */
  isUnlimited(topic: string): boolean
  completenessOf(topics: CheckedTopics): Promise<Completeness>
  wasDeletedSince(topic: string, id: bigint): Promise<boolean>
  /** Finds the first conflicting event that is stored. */
  find(conflict: CheckedConflict): Promise<LogEvent | undefined>
}

export class Conflicts {
  readonly #context: ConflictsContext
  /** What the log has read for the next commit; undefined if it has found no event. */
  readonly #found = new Map<CheckedConflict, Pick<LogEvent, 'topic' | 'type' | 'id'> | undefined>()
  /** The conditions of the next commit whose topic was deleted after the caller read it. */
  readonly #outlived = new Set<CheckedConflict>()
  /** The conditions of the next commit that need all events, and may lack some. */
  readonly #incomplete = new Set<CheckedConflict>()
  /** The results of `#freeUpTo` for the next commit. */
  readonly #searched = new Map<CheckedConflict, bigint>()

  constructor(context: ConflictsContext) {
    this.#context = context
  }

  /** True if the log knows without a wait that no event conflicts with the part. */
  isFree(part: AppendPart): boolean {
    const { unless } = part
    if (unless === undefined) return true
    if (this.#mayOutliveTopic(part)) return false
    // These are the topics that must have no retention. If there is no such list, no topic may have been trimmed.
    if (unless.needsAll && !unlimitedTopicsOf(part.topic, unless)?.every(this.#context.isUnlimited))
      return false
    const { ages, lastId, headOf } = this.#context
    const { selector, query, after } = unless
    ages.start(lastId())
    if (lastId() <= after) return true
    const head = selector.type === 'topic' ? headOf(selector.topic) : undefined
    if (head !== undefined && head.lastId <= after) return true
    if (query === undefined) return false
    if (!ages.mayMatchAfter(query, after)) return true
    const freeId = this.#freeUpTo(unless)
    return lastId() <= freeId || !ages.mayMatchAfter(query, freeId)
  }

  /** An id up to which no event conflicts, as far as the event index can tell without waiting. */
  #freeUpTo(conflict: CheckedConflict): bigint {
    const { index, storedId } = this.#context
    const { selector, query, after } = conflict
    let freeId = this.#searched.get(conflict)
    // The index can search only a *direct* query, because it knows a type only together with a tag.
    if (freeId !== undefined || index === undefined || !isDirect(query!)) return freeId ?? after
    const topic = selector.type === 'topic' ? selector.topic : undefined
    freeId = surelyLacks(index, topic, query!, after) ? storedId() : after
    this.#searched.set(conflict, freeId)
    return freeId
  }

  /** Reads what `refusal` needs. No commit may be in flight. */
  async load(part: AppendPart): Promise<void> {
    const { topic, unless } = part
    if (unless === undefined || this.isFree(part)) return
    if (unless.needsAll && (await this.#isIncomplete(topic, unless))) {
      this.#incomplete.add(unless)
    } else if (
      this.#mayOutliveTopic(part) &&
      (await this.#context.wasDeletedSince(topic, unless.after))
    ) {
      this.#outlived.add(unless)
    } else {
      const event = await this.#context.find(unless)
      // The event itself would keep its block in memory.
      this.#found.set(unless, event && { topic: event.topic, type: event.type, id: event.id })
    }
  }

  /** The reason to refuse a part because of a stored event, if there is one. */
  refusal({ topic, unless }: AppendPart): GoetheError | undefined {
    if (unless === undefined) return undefined
    if (this.#incomplete.has(unless)) return incompleteState(topic)
    if (this.#outlived.has(unless)) return deletedSince(topic, unless.after)
    const event = this.#found.get(unless)
    return event && conflictWith(topic, event)
  }

  /** Drops what was read. Call this after each planned commit. */
  clear(): void {
    if (this.#found.size > 0) this.#found.clear()
    if (this.#incomplete.size > 0) this.#incomplete.clear()
    if (this.#outlived.size > 0) this.#outlived.clear()
    if (this.#searched.size > 0) this.#searched.clear()
  }

  async #isIncomplete(ownTopic: string, unless: CheckedConflict): Promise<boolean> {
    const { completenessOf } = this.#context
    const unlimited = unlimitedTopicsOf(ownTopic, unless)
    if (unlimited === undefined)
      return (await completenessOf(unless.selector)).trimmedTopic !== undefined
    for (const topic of unlimited)
      if ((await completenessOf({ type: 'topic', topic })).retention !== 'none') return true
    return false
  }

  /** True if the part requires the same topic that its caller has read, but the present topic began later. */
  #mayOutliveTopic({ topic, expect, unless }: AppendPart): boolean {
    if (expect !== 'exists' || unless === undefined || unless.after === 0n) return false
    const createdId = this.#context.createdIdOf(topic)
    const isYounger = createdId === undefined || createdId > unless.after
    return isYounger && readsTopic(unless.selector, topic)
  }
}
