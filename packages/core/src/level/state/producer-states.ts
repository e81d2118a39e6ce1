import { producerStatesMax } from './tuning.js'
import { LoadedStates } from './loaded-states.js'
import { ProducerResults } from '../../contract/format/producers.js'
import type { Store } from '../store/store.js'
import { reading } from '../store/stored-entry.js'

/**
 * The last results of active producers. An append of a known producer needs no read from the store.
 */
export class ProducerStates extends LoadedStates<ProducerResults> {
  readonly #store: Store

  /**
   * Names come from `producerName`. A load rejects with GOETHE_CORRUPT if the record is damaged.
   */
  constructor(store: Store) {
    super(producerStatesMax, async (name) => {
      const key = store.keyspaces.producers.key(name)
      const value = await store.get(key)
      return reading('producers', key, name.split(':')[0]!, () => resultsOf(value))
    })
    this.#store = store
  }

  protected override readNow(name: string): ProducerResults | undefined {
    const found = this.#store.getNow([this.#store.keyspaces.producers.key(name)])
    return found && resultsOf(found[0])
  }
}

function resultsOf(value: Uint8Array | undefined): ProducerResults {
  return value === undefined ? ProducerResults.none : new ProducerResults(value)
}

/** The name of a producer of a topic; neither part contains a colon. */
export function producerName(topic: string, id: string): string {
  return `${topic}:${id}`
}
