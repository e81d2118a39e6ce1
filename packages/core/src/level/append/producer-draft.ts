import type { GoetheError } from '../../contract/errors.js'
import { producerResultsMax } from '../../contract/limits.js'
import { type ProducerResult, ProducerResults } from '../../contract/format/producers.js'
import { sequenceRefusal, unorderedParts } from '../../contract/append/refusals.js'
import type { AcceptedPart } from './topic-draft.js'

/**
 * A producer's appends within one commit. A producer numbers its appends to a topic, so that the log recognizes a
 * repeated one and returns the first result again. A part is the share of an append that goes to one topic.
 */
export class ProducerDraft {
  readonly topic: string
  readonly producerId: string
  readonly #stored: ProducerResults
  readonly #taken: { producerSequence: number; accepted: AcceptedPart }[] = []

  constructor(topic: string, producerId: string, stored: ProducerResults) {
    this.topic = topic
    this.producerId = producerId
    this.#stored = stored
  }

  /**
   * Checks a sequence against those already accepted: it is new, a repetition, or an error.
   * `before` is the sequence of an earlier part of the same request.
   */
  check(sequence: number, before?: number): 'new' | ProducerResult | AcceptedPart | GoetheError {
    const last =
      before ?? this.#taken.at(-1)?.producerSequence ?? this.#stored.last?.producerSequence
    if (last === undefined || sequence === last + 1) return 'new'
    const { topic, producerId } = this
    if (before !== undefined) return unorderedParts(topic, producerId, sequence, before)
    const taken = this.#taken.find(({ producerSequence }) => producerSequence === sequence)
    const dropped = this.#stored.count + this.#taken.length - producerResultsMax
    return (
      taken?.accepted ??
      this.#stored.find(sequence, Math.max(dropped, 0)) ??
      sequenceRefusal(topic, producerId, sequence, last + 1)
    )
  }

  take(producerSequence: number, accepted: AcceptedPart): void {
    this.#taken.push({ producerSequence, accepted })
  }

  /** The record to write if there are new results. Call it after all parts have their ids. */
  record(): Uint8Array | undefined {
    if (this.#taken.length === 0) return undefined
    const forgets = this.#taken[0]!.accepted.part.producer?.forgetEarlier === true
    return (forgets ? ProducerResults.none : this.#stored).with(
      this.#taken.map(({ producerSequence, accepted }) => {
        const { firstId, firstSequence, count } = accepted
        return { producerSequence, firstId, firstSequence, count }
      }),
    )
  }
}
