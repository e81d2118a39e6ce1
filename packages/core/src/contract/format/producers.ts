/**
 * Idempotent producers: each append of a producer to a topic has the next sequence. The commit of
 * the append also stores the producer's last results, so that the log can answer a retry with the
 * first result.
 */
import { producerResultsMax } from '../limits.js'
import { RecordReader, RecordWriter, idBytes } from './record.js'

/** Maximum bytes of one result: three numbers and an id. */
const resultBytesMax = 3 * 8 + idBytes

/** Bytes for the number of results and the checksum, including the reserve of the writer. */
const countBytesMax = 16

/** The result of one append of a producer. */
export interface ProducerResult {
  producerSequence: number
  firstId: bigint
  firstSequence: number
  count: number
}

/** The last results of a producer in a topic, in their stored form. */
export class ProducerResults {
  static readonly none = new ProducerResults()
  readonly #bytes: Uint8Array
  /** The offset of each result, oldest first, and then the end of the last one. */
  readonly #starts: number[] = []

  /** Throws RecordError if the bytes are damaged. */
  constructor(bytes?: Uint8Array) {
    this.#bytes = bytes ?? new Uint8Array()
    if (bytes === undefined) return
    const reader = new RecordReader(bytes)
    for (let left = reader.number(); left > 0; left--) {
      this.#starts.push(reader.position)
      reader.number()
      reader.skip(idBytes)
      reader.number()
      reader.number()
    }
    this.#starts.push(reader.position)
  }

  get count(): number {
    return Math.max(this.#starts.length - 1, 0)
  }

  get last(): ProducerResult | undefined {
    return this.count === 0 ? undefined : this.#result(this.count - 1)
  }

  /** Finds the result of a producer sequence; ignores the oldest `dropped` results. */
  find(producerSequence: number, dropped = 0): ProducerResult | undefined {
    const { last } = this
    if (last === undefined) return undefined
    // Producer sequences have no gaps, so the position follows from the sequence.
    const at = this.count - 1 - (last.producerSequence - producerSequence)
    return at >= dropped && at < this.count ? this.#result(at) : undefined
  }

  all(): ProducerResult[] {
    return Array.from({ length: this.count }, (_, at) => this.#result(at))
  }

  /** Returns the record with more results; it keeps the last `producerResultsMax` of them. */
  with(more: readonly ProducerResult[]): Uint8Array {
    const added = more.slice(-producerResultsMax)
    const kept = Math.min(this.count, producerResultsMax - added.length)
    const capacity = this.#bytes.length + added.length * resultBytesMax + countBytesMax
    const writer = new RecordWriter(capacity).number(kept + added.length)
    // Copies the encoded results, because decoding them would cost more than the rest of an append.
    if (kept > 0) {
      const from = this.#starts[this.count - kept]
      writer.raw(this.#bytes.subarray(from, this.#starts.at(-1)))
    }
    for (const { producerSequence, firstId, firstSequence, count } of added) {
      writer.number(producerSequence).id(firstId).number(firstSequence).number(count)
    }
    return writer.seal()
  }

  #result(at: number): ProducerResult {
    const reader = new RecordReader(this.#bytes, { at: this.#starts[at]!, verified: true })
    return {
      producerSequence: reader.number(),
      firstId: reader.id(),
      firstSequence: reader.number(),
      count: reader.number(),
    }
  }
}
