/**
 * Reads into memory what the planner of a commit needs, because the planner itself reads nothing: the states of topics
 * and producers, the events that decide conditions, and used idempotency keys. A work is one write request, and its
 * parts are its appends to single topics. A work may also have a `prepare` function with reads of its own.
 */
import type { AppendPart } from '../../contract/append/append-part.js'
import type { Conflicts } from './conflicts.js'
import { topicLoadsMax } from './tuning.js'
import { type ProducerStates, producerName } from '../state/producer-states.js'
import type { TopicStates } from '../state/topic-state.js'
import type { Work } from './work.js'
import type { UsedKeys } from './used-keys.js'

export class WorkPreparation {
  readonly #states: TopicStates
  readonly #producers: ProducerStates
  readonly #conflicts: Conflicts
  readonly #keys: UsedKeys

  constructor(
    states: TopicStates,
    producers: ProducerStates,
    conflicts: Conflicts,
    keys: UsedKeys,
  ) {
    this.#states = states
    this.#producers = producers
    this.#conflicts = conflicts
    this.#keys = keys
  }

  /** Keeps loaded states in memory until `release`. */
  pin(): void {
    this.#states.pin()
    this.#producers.pin()
  }

  release(): void {
    this.#states.unpin()
    this.#producers.unpin()
  }

  /** Loads what it can at once. True if that was everything, which is the hot path. */
  runNow(works: readonly Work[]): boolean {
    for (const work of works) {
      if (work.options?.prepare !== undefined) return false
      for (const part of work.parts) {
        const { topic, producer } = part
        if (this.#states.loadNow(topic) === undefined) return false
        // `isFree` and `areKnown` are false if the check of the condition, or of the keys, has to wait for a read.
        if (part.unless !== undefined && !this.#conflicts.isFree(part)) return false
        if (!this.#keys.areKnown(part)) return false
        if (producer === undefined) continue
        if (this.#producers.loadNow(producerName(topic, producer.id)) === undefined) return false
      }
    }
    return true
  }

  /** Loads what the works need. Rejects and leaves out works for which this fails. */
  async run(works: readonly Work[]): Promise<Work[]> {
    const parts = works.flatMap((work) => work.parts)
    if (parts.length > topicLoadsMax) await this.#loadTopics(parts)
    const prepared =
      works.length === 1
        ? [await this.#prepare(works[0]!)]
        : await Promise.all(works.map((work) => this.#prepare(work)))
    return works.filter((_, index) => prepared[index])
  }

  /** Resolves with false if it has rejected the work. */
  async #prepare(work: Work): Promise<boolean> {
    try {
      if (work.parts.length > 0) {
        const loads = work.parts.map((part) => this.#load(part))
        await Promise.all(loads).catch(async (error: unknown) => {
          // A read that ends late would leave an outdated answer for a later commit.
          await Promise.allSettled(loads)
          throw error
        })
      }
      // `prepare` comes last: it may change state on which the next works build, so nothing may
      // fail after it.
      await work.options?.prepare?.()
      return true
    } catch (error) {
      work.settle()
      work.reject(error)
      return false
    }
  }

  /** Loads many topics in steps. `#load` then finds them in memory, or meets their errors again. */
  async #loadTopics(parts: readonly AppendPart[]): Promise<void> {
    const missing = new Set<string>()
    for (const { topic } of parts) {
      if (this.#states.peek(topic) === undefined) missing.add(topic)
      if (missing.size < topicLoadsMax) continue
      await Promise.allSettled([...missing].map((name) => this.#states.load(name)))
      missing.clear()
    }
  }

  async #load(part: AppendPart): Promise<void> {
    const { topic, producer } = part
    await this.#states.load(topic)
    await this.#conflicts.load(part)
    if (!this.#keys.areKnown(part)) await this.#keys.load(part)
    if (producer !== undefined) await this.#producers.load(producerName(topic, producer.id))
  }
}
