/** Which appends a commit should accept, decided on plain arrays. */
import type { Expectation, Receipt, TopicSelector } from '../src/index.js'

interface ModelEvent {
  id: bigint
  sequence: number
  topic: string
  payload: Uint8Array
}

interface ModelResult {
  producerSequence: number
  firstSequence: number
  count: number
}

class ModelTopic {
  readonly events: ModelEvent[] = []
  readonly producers = new Map<string, ModelResult[]>()

  get lastSequence(): number {
    return this.events.length
  }
}

export interface ModelPart {
  topic: string
  payloads: Uint8Array[]
  expect?: Expectation
  producer?: { id: string; sequence: number }
  time?: bigint
}

/** How a request must end: with receipts whose ids are not known yet, or with an error. */
type ModelOutcome = 'GOETHE_CONFLICT' | 'GOETHE_PRODUCER_SEQUENCE' | ModelPlaced[]

interface ModelPlaced {
  topic: string
  firstSequence: number
  count: number
  repeated: boolean
}

const resultsRemembered = 64

export class LogModel {
  readonly topics = new Map<string, ModelTopic>()

  topic(name: string): ModelTopic {
    return this.topics.get(name) ?? new ModelTopic()
  }

  /** Decides on a request as if it came alone; `knownIds` are the last ids before the burst. */
  accept(parts: readonly ModelPart[], knownIds: ReadonlyMap<string, bigint>): ModelOutcome {
    const repeats: (ModelPlaced | undefined)[] = []
    for (const { topic, producer } of parts) {
      if (producer === undefined) continue
      const results = this.topic(topic).producers.get(producer.id) ?? []
      const last = results.at(-1)
      const known = results.find(({ producerSequence }) => producerSequence === producer.sequence)
      if (known === undefined && last && last.producerSequence + 1 !== producer.sequence) {
        return 'GOETHE_PRODUCER_SEQUENCE'
      }
      repeats.push(known && { topic, ...known, repeated: true })
    }
    const repeated = repeats.filter((placed) => placed !== undefined)
    if (repeated.length > 0) {
      if (repeated.length < parts.length) return 'GOETHE_PRODUCER_SEQUENCE'
      return repeated.map(({ topic, firstSequence, count }) => {
        return { topic, firstSequence, count, repeated: true }
      })
    }
    for (const { topic, expect } of parts) {
      const { lastSequence } = this.topic(topic)
      if (expect === undefined) continue
      if (expect === 'empty' ? lastSequence > 0 : false) return 'GOETHE_CONFLICT'
      if (typeof expect === 'number' && expect !== lastSequence) return 'GOETHE_CONFLICT'
      if (typeof expect === 'bigint') {
        const last = this.topic(topic).events.at(-1)
        const known = knownIds.get(topic)
        if (expect === 0n || known !== expect || last?.id !== expect) return 'GOETHE_CONFLICT'
      }
    }
    return parts.map((part) => this.#place(part))
  }

  #place({ topic, payloads, producer }: ModelPart): ModelPlaced {
    let state = this.topics.get(topic)
    if (state === undefined) this.topics.set(topic, (state = new ModelTopic()))
    const firstSequence = state.lastSequence + 1
    for (const payload of payloads) {
      // Ids come with the receipt.
      state.events.push({ id: -1n, sequence: state.lastSequence + 1, topic, payload })
    }
    const placed = { firstSequence, count: payloads.length }
    if (producer !== undefined) {
      const results = state.producers.get(producer.id) ?? []
      results.push({ producerSequence: producer.sequence, ...placed })
      state.producers.set(producer.id, results.slice(-resultsRemembered))
    }
    return { topic, ...placed, repeated: false }
  }

  /** Notes the ids of what was placed. */
  learn(receipt: Receipt): void {
    const { topic, firstSequence, firstId, count } = receipt
    const { events } = this.topics.get(topic)!
    for (let index = 0; index < count; index++) {
      events[firstSequence - 1 + index]!.id = firstId + BigInt(index)
    }
  }
}

/** True when a selector names the topic. */
export function names(selector: TopicSelector, topic: string): boolean {
  if (selector === '*') return true
  return typeof selector === 'string' ? selector === topic : topic.startsWith(selector.prefix)
}
