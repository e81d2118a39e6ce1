/**
 * Finds the appends that have used the idempotency keys of the next commit. A key belongs to a whole call or to a
 * single event, and is stored as a hidden tag of an event. So the store's index of tags (the event index) usually knows
 * at once that a key is new, or which event has it. Otherwise the log reads before it plans the commit.
 *
 * A part is the share of an append that goes to one topic.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import type {
  AppendPart,
  CheckedConflict,
  KeyContent,
  PartKey,
} from '../../contract/append/append-part.js'
import { contentOfTags } from '../../contract/append/part-keys.js'
import { type CheckedQuery, queryOf } from '../../contract/arguments/event-query.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import { firstKeptId } from '../state/first-kept-id.js'
import type { TopicState } from '../state/topic-state.js'
import { type EventIndex, firstEventNow, surelyLacks } from '../store/event-index.js'
import type { AcceptedPart } from './topic-draft.js'

/** The first append with a key. */
export interface KeyUse {
  readonly content: KeyContent
  readonly accepted: AcceptedPart
  /** Set if the key is that of one event in the part. */
  readonly index?: number | undefined
}

interface UsedKeysContext {
  index: EventIndex | undefined
  /** Whether a commit in flight stores the key with this tag. */
  isInFlight(tag: string): boolean
  /** Undefined unless the state is in memory. */
  stateOf(topic: string): TopicState | undefined
  find(events: CheckedConflict): Promise<LogEvent | undefined>
}

export class UsedKeys {
  readonly #context: UsedKeysContext
  /** By the tags of the keys, so that many repetitions share a search. The value is null for a new key. */
  readonly #uses = new Map<string, KeyUse | null>()
  readonly #reads = new Map<string, Promise<void>>()

  constructor(context: UsedKeysContext) {
    this.#context = context
  }

  /** True if `useOf` can answer for all keys of the part without a wait. */
  areKnown(part: AppendPart): boolean {
    if (part.key !== undefined) return this.#isKnown(part, part.key)
    return part.eventKeys?.every((key) => this.#isKnown(part, key)) ?? true
  }

  /** Reads what `useOf` needs. No commit may be in flight. */
  async load(part: AppendPart): Promise<void> {
    const reads: Promise<void>[] = []
    for (const key of part.eventKeys ?? [part.key!]) {
      if (this.#isKnown(part, key)) continue
      if (!this.#reads.has(key.tag)) this.#reads.set(key.tag, this.#read(part, key.tag))
      reads.push(this.#reads.get(key.tag)!)
    }
    // A read that ends late would leave an outdated answer for a later commit.
    await Promise.allSettled(reads)
    await Promise.all(reads)
  }

  useOf({ tag }: PartKey): KeyUse | undefined {
    return this.#uses.get(tag) ?? undefined
  }

  /** Call this after each planned commit. */
  clear(): void {
    if (this.#uses.size > 0) this.#uses.clear()
    if (this.#reads.size > 0) this.#reads.clear()
  }

  #isKnown(part: AppendPart, { tag }: PartKey): boolean {
    if (this.#uses.has(tag)) return true
    const { index, isInFlight, stateOf } = this.#context
    if (index === undefined || isInFlight(tag)) return false
    const query = queryOfTag(tag)
    if (surelyLacks(index, part.topic, query, 0n)) {
      this.#uses.set(tag, null)
      return true
    }
    const state = stateOf(part.topic)
    const event = state && firstEventNow(index, part.topic, query, firstKeptId(state))
    if (!event?.attributes?.storedTags.includes(tag)) return false
    this.#uses.set(tag, useIn(part, event))
    return true
  }

  async #read(part: AppendPart, tag: string): Promise<void> {
    const selector = { type: 'topic', topic: part.topic } as const
    const event = await this.#context.find({ selector, query: queryOfTag(tag), after: 0n })
    this.#uses.set(tag, event === undefined ? null : useIn(part, event))
  }
}

function queryOfTag(tag: string): CheckedQuery {
  return queryOf([{ types: undefined, tags: [{ text: tag, bytes: bytesOfText(tag) }] }])
}

/** The last event of an append has its key. */
function useIn(part: AppendPart, last: LogEvent): KeyUse {
  const content = contentOfTags(last.attributes!.storedTags)
  const { count } = content
  const firstId = last.id - BigInt(count - 1)
  const firstSequence = last.sequence - (count - 1)
  return { content, accepted: { part, firstId, firstSequence, count, repeated: true } }
}
