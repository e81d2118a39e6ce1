/**
 * Decides whether the events that an append names in `unless` exist. Most of the time, memory is
 * enough to know that there are none. Otherwise the log reads them before it plans the commit.
 */
import type { AppendPart, CheckedConflict } from './append-part.js'
import { readsTopic } from '../arguments/position.js'
import { mapped } from '../mapped.js'
import { GoetheError } from '../errors.js'
import type { LabelAges } from '../state/label-ages.js'
import { LogEvent } from '../api/log-event.js'
import type { TopicHead } from './topic-draft.js'
import type { Receipt } from '../api/append-api.js'
import type { AnswerCache } from '../state/answer-cache.js'

interface ConflictsContext {
  ages: LabelAges
  answers: AnswerCache
  /** The last id of the log after the commits in flight. */
  lastId(): bigint
  /** The end of a topic after the commits in flight; undefined if it is not known. */
  headOf(topic: string): Pick<TopicHead, 'lastId'> | undefined
  /** The first id that a topic has had; undefined if the topic is not stored. */
  createdIdOf(topic: string): bigint | undefined
  wasDeletedSince(topic: string, id: bigint): Promise<boolean>
  /** Finds the first conflicting event that is stored. */
  find(conflict: CheckedConflict): Promise<LogEvent | undefined>
}

export class Conflicts {
  readonly #context: ConflictsContext
  /** What the log has read for the next commit; undefined if it has found no event. */
  readonly #found = new Map<CheckedConflict, LogEvent | undefined>()
  /** The conditions of the next commit that rest on a topic which was deleted since. */
  readonly #outlived = new Set<CheckedConflict>()

  constructor(context: ConflictsContext) {
    this.#context = context
  }

  /** True if memory is enough to know that no event conflicts with the part. */
  isFree(part: AppendPart): boolean {
    const { unless } = part
    if (unless === undefined) return true
    if (this.#mayOutliveTopic(part)) return false
    const { ages, answers, lastId, headOf } = this.#context
    const { selector, query, after } = unless
    ages.start(lastId())
    if (lastId() <= after) return true
    const head = selector.type === 'topic' ? headOf(selector.topic) : undefined
    if (head !== undefined && head.lastId <= after) return true
    if (query === undefined) return false
    if (!ages.mayMatchAfter(query, after)) return true
    if (selector.type !== 'topic') return false
    // The read before the decision has searched the older events already.
    return !ages.mayMatchAfter(query, answers.freeUpTo(selector.topic, query, after))
  }

  /** Reads what `refusal` needs. No commit may be in flight. */
  async load(part: AppendPart): Promise<void> {
    const { topic, unless } = part
    if (unless === undefined || this.isFree(part)) return
    if (this.#mayOutliveTopic(part) && (await this.#context.wasDeletedSince(topic, unless.after))) {
      this.#outlived.add(unless)
    } else this.#found.set(unless, await this.#context.find(unless))
  }

  /** The reason to refuse a part because of a stored event, if there is one. */
  refusal({ topic, unless }: AppendPart): GoetheError | undefined {
    if (unless === undefined) return undefined
    if (this.#outlived.has(unless)) return deletedSince(topic, unless.after)
    const event = this.#found.get(unless)
    return event && conflictWith(topic, event)
  }

  /**
   * Takes note of an append that is written. Its condition has proved that its events are the next ones that
   * match, so the next decision need not search for them.
   */
  noteWritten(parts: readonly AppendPart[], receipt: Receipt | undefined): void {
    // The condition of one part says nothing about the other parts.
    if (parts.length !== 1) return
    const { topic, unless, payloads, attributes } = parts[0]!
    if (unless?.query === undefined || receipt!.repeated || payloads.length === 0) return
    if (unless.selector.type !== 'topic' || unless.selector.topic !== topic) return
    const { firstId, firstSequence } = receipt!
    const events = mapped(payloads, (payload, at) => {
      return new LogEvent(
        firstId + BigInt(at),
        firstSequence + at,
        topic,
        payload,
        attributes?.[at],
      )
    })
    this.#context.answers.extend(unless.query, unless.after, events)
  }

  /** Drops what was read. Call this after each planned commit. */
  clear(): void {
    if (this.#found.size > 0) this.#found.clear()
    if (this.#outlived.size > 0) this.#outlived.clear()
  }

  /** True if the part wants the topic that its caller has read, and that topic began later. */
  #mayOutliveTopic({ topic, expect, unless }: AppendPart): boolean {
    if (expect !== 'exists' || unless === undefined || unless.after === 0n) return false
    const createdId = this.#context.createdIdOf(topic)
    const isYounger = createdId === undefined || createdId > unless.after
    return isYounger && readsTopic(unless.selector, topic)
  }
}

function deletedSince(topic: string, after: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was deleted after event ${after}: read it, and decide again`,
    { details: { topic } },
  )
}

/** Creates the error for an append that an event prevents. */
export function conflictWith(
  appendedTo: string,
  event: Pick<LogEvent, 'topic' | 'type'> & { readonly id?: bigint },
): GoetheError {
  const { topic, type, id } = event
  const which = id === undefined ? 'An event' : `Event ${id}`
  const described = type === undefined ? '' : ` of type '${type}'`
  return new GoetheError(
    'GOETHE_CONFLICT',
    `${which}${described} in topic '${topic}' prevents this append to '${appendedTo}': read it, and ` +
      'decide again',
    { details: { topic } },
  )
}
