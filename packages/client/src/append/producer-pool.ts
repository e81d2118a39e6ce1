/**
 * The producers for a client's appends. Each append in flight has its own one, so that a refused
 * append does not make the server refuse the later ones.
 */
import type { ProducerSequence } from '@goethe/core'
import type { GroupOutcome } from './append-group.js'

/** An append to one topic, perhaps with parts for other topics; each part gets a sequence. */
export interface NumberedAppend {
  topic: string
  producer: ProducerSequence | undefined
  idempotency?: object | undefined
  also?: readonly NumberedAppend[] | undefined
}

/** A producer that one append at a time uses. */
interface PooledProducer {
  id: string
  /** The last sequence for each topic. */
  sequences: Map<string, number>
}

/** Maximum number of topics for one producer; after that, a new one replaces it. */
const topicsMax = 1000

export class ProducerPool {
  readonly #name: string
  readonly #free: PooledProducer[] = []
  #made = 0

  /** `name` is the prefix for the names of the producers. */
  constructor(name: string) {
    this.#name = name
  }

  /**
   * Gives an append a producer and sequences, unless the caller has named a producer or a key. Call the
   * returned function with the outcome once that is certain; 'unknown' retires the producer.
   */
  assign(to: { part: NumberedAppend }): ((outcome: GroupOutcome) => void) | undefined {
    const { part } = to
    if ((part.producer ?? part.idempotency) !== undefined) return undefined
    const producer = this.#take()
    const { id, sequences } = producer
    if (part.also === undefined) {
      // The common case, which needs no maps or copies.
      const { topic } = part
      const sequence = (sequences.get(topic) ?? 0) + 1
      part.producer = { id, sequence, forgetEarlier: true }
      return (outcome) => {
        if (outcome === 'appended') sequences.set(topic, sequence)
        if (outcome !== 'unknown') this.#giveBack(producer)
      }
    }
    const next = new Map<string, number>()
    const numbered = <Part extends NumberedAppend>(one: Part): Part => {
      const sequence = (next.get(one.topic) ?? sequences.get(one.topic) ?? 0) + 1
      next.set(one.topic, sequence)
      return { ...one, producer: { id, sequence } }
    }
    to.part = { ...numbered(part), also: part.also.map(numbered) }
    return (outcome) => {
      if (outcome === 'appended') {
        for (const [topic, sequence] of next) sequences.set(topic, sequence)
      }
      if (outcome !== 'unknown') this.#giveBack(producer)
    }
  }

  #take(): PooledProducer {
    return (
      this.#free.pop() ?? {
        id: `${this.#name}.${this.#made++}`,
        sequences: new Map<string, number>(),
      }
    )
  }

  #giveBack(producer: PooledProducer): void {
    if (producer.sequences.size <= topicsMax) this.#free.push(producer)
  }
}
