/**
 * Tells in which topics scheduled events have a condition (`unless`) that reads a given topic, so that a trim of that
 * topic need not read all scheduled events. The first trim builds it. It may name too many topics, because it does not
 * hear of removals.
 */
import type { CheckedConflict } from '../../../contract/append/append-part.js'
import { checkConflict } from '../../../contract/append/conflict-check.js'
import { partsOfName } from '../../../contract/arguments/waiting-position.js'
import { type WaitingContent, decodeWaiting } from '../../../contract/format/waiting-record.js'
import type { Committer } from '../../append/committer.js'
import type { Store } from '../../store/store.js'
import { decoded } from '../../store/stored-entry.js'
import { nameOfKey, waitingRange } from '../../store/waiting-entries.js'

/** After so many new entries, and as many as it was built with, the index is dropped with its outdated ones. */
const growthMin = 10_000

export function conditionOf(
  topic: string,
  { unless }: Pick<WaitingContent, 'unless'>,
): CheckedConflict | undefined {
  return unless && checkConflict(topic, unless)
}

export class ConditionIndex {
  readonly #store: Store
  readonly #committer: Committer
  #entries: Entries | undefined
  #built: Promise<Entries> | undefined

  constructor(store: Store, committer: Committer) {
    this.#store = store
    this.#committer = committer
  }

  /** Call this when a commit plans to store a scheduled event. */
  note(topic: string, event: Pick<WaitingContent, 'unless'>): void {
    const entries = this.#entries
    if (entries === undefined) return
    entries.add(topic, conditionOf(topic, event))
    if (entries.size > entries.sizeMax) this.clear()
  }

  /** Call this after scheduled events were stored in another way. */
  clear(): void {
    this.#entries = this.#built = undefined
  }

  async topicsWithConditionOn(topic: string): Promise<Set<string>> {
    this.#built ??= this.#build().catch((error: unknown) => {
      this.clear()
      throw error
    })
    return (await this.#built).of(topic)
  }

  async #build(): Promise<Entries> {
    const store = this.#store
    const entries = (this.#entries = new Entries())
    // The scan must see the commits that were planned before `note` had these entries.
    await this.#committer.change(async () => [])
    for await (const batch of store.scan(waitingRange(store)).batches()) {
      for (const [key, value] of batch) {
        const record = decoded(() => decodeWaiting(value))
        if (record instanceof Error || record.unless === undefined) continue
        const { topic } = partsOfName(nameOfKey(store, key))
        entries.add(topic, conditionOf(topic, record))
      }
    }
    entries.sizeMax = 2 * entries.size + growthMin
    return entries
  }
}

/** The topics of scheduled events, by the topics and the prefixes that their conditions read. */
class Entries {
  size = 0
  sizeMax = Infinity
  readonly #byTopic = new Map<string, Set<string>>()
  readonly #byPrefix = new Map<string, Set<string>>()

  add(scheduledTopic: string, condition: CheckedConflict | undefined): void {
    if (condition === undefined) return
    const { selector } = condition
    if (selector.type === 'prefix')
      return this.#put(this.#byPrefix, selector.prefix, scheduledTopic)
    for (const topic of selector.type === 'list' ? selector.topics : [selector.topic])
      this.#put(this.#byTopic, topic, scheduledTopic)
  }

  of(topic: string): Set<string> {
    const found = new Set(this.#byTopic.get(topic))
    for (let length = 0; length <= topic.length && this.#byPrefix.size > 0; length++)
      for (const scheduledTopic of this.#byPrefix.get(topic.slice(0, length)) ?? [])
        found.add(scheduledTopic)
    return found
  }

  #put(map: Map<string, Set<string>>, name: string, scheduledTopic: string): void {
    const topics = map.getOrInsertComputed(name, () => new Set())
    if (!topics.has(scheduledTopic)) this.size++
    topics.add(scheduledTopic)
  }
}
