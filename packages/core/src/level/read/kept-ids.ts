/**
 * Tells the index entries of removed events from the others, by the lowest id that each topic still has. One object
 * serves one search, because it never reads a topic's record again.
 */
import { beyondAllIds } from '../../contract/arguments/position.js'
import { type TopicRecord, decodeTopicRecord } from '../../contract/format/topic-record.js'
import type { TopicStates } from '../state/topic-state.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'
import { knownOrdersMax } from '../times/tuning.js'
import { firstKeptId } from '../state/first-kept-id.js'

export class KeptIds {
  readonly #source: Pick<Store, 'keyspaces' | 'get'>
  readonly #states: TopicStates | undefined
  readonly #ids = new Map<string, bigint>()

  constructor(source: Pick<Store, 'keyspaces' | 'get'>, states?: TopicStates) {
    this.#source = source
    this.#states = states
  }

  /** The lowest id that an event of the topic can have, or undefined if the caller must use `load`. */
  peek(topic: string): bigint | undefined {
    const known = this.#ids.get(topic)
    const state = known === undefined ? this.#states?.peek(topic) : undefined
    return state === undefined ? known : this.#remember(topic, keptIdOf(state.record))
  }

  async load(topic: string): Promise<bigint> {
    const value = await this.#source.get(this.#source.keyspaces.topics.key(topic))
    const record = value && decoded(() => decodeTopicRecord(value))
    // The events of a damaged topic stay listed, and a read of them reports the damage.
    return this.#remember(topic, record instanceof Error ? 0n : keptIdOf(record))
  }

  #remember(topic: string, id: bigint): bigint {
    if (this.#ids.size >= knownOrdersMax) this.#ids.clear()
    this.#ids.set(topic, id)
    return id
  }
}

export function keptIdOf(record: TopicRecord | undefined): bigint {
  return record === undefined ? beyondAllIds : firstKeptId({ record, trimmed: record.trimmed })
}
