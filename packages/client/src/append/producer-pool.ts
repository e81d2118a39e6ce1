/**
 * The producers for a client's appends. A producer is a name under which appends are numbered for each topic, so that
 * the server recognizes a repeated one. Each append in flight has its own producer, so that a refused append does not
 * make the server refuse the later ones.
 */
import type { AppendPart } from '@goethe/core/internal/append'
import { producerResultsMax } from '@goethe/core/internal/basics'
import type { GroupOutcome } from './append-group.js'
import { isRepeatable } from './append-traits.js'

/** An append to one topic, perhaps with parts for other topics; each part gets a sequence. */
export interface NumberedAppend extends Pick<
  AppendPart,
  'topic' | 'producer' | 'idempotency' | 'keys'
> {
  also?: readonly NumberedAppend[] | undefined
}

/** A producer that one append at a time uses. */
interface PooledProducer {
  id: string
  /** The last sequence for each topic. The further producers of a long `appendAll` have 'TOPIC:NUMBER'. */
  sequences: Map<string, number>
}

/** Maximum number of topics for one producer; after that, a new one replaces it. */
const topicsMax = 1000

export class ProducerPool {
  readonly #name: string
  readonly #free: PooledProducer[] = []
  #made = 0

  /** `name` is the prefix for the names of the producers. A log recognizes their form with `isNamedByProgram`. */
  constructor(name: string) {
    this.#name = name
  }

  /**
   * Gives an append a producer and sequences, unless the caller has named a producer or keys. Call the
   * returned function with the outcome once that is certain; 'unknown' retires the producer.
   */
  assign(to: { part: NumberedAppend }): ((outcome: GroupOutcome) => void) | undefined {
    const { part } = to
    if (isRepeatable(part)) return undefined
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
    const counts = new Map<string, number>()
    const numbered = <Part extends NumberedAppend>(one: Part): Part => {
      const count = counts.get(one.topic) ?? 0
      counts.set(one.topic, count + 1)
      // A retry needs the result of each part, and the log remembers only so many for a producer.
      const further = Math.floor(count / producerResultsMax)
      const key = further === 0 ? one.topic : `${one.topic}:${further}`
      const sequence = (next.get(key) ?? sequences.get(key) ?? 0) + 1
      next.set(key, sequence)
      return { ...one, producer: { id: further === 0 ? id : `${id}-${further}`, sequence } }
    }
    to.part = { ...numbered(part), also: part.also.map(numbered) }
    return (outcome) => {
      if (outcome === 'appended') {
        for (const [key, sequence] of next) sequences.set(key, sequence)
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
