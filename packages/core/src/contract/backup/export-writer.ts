/** Writes the frames of an export, in the order of transfer-frame.ts. */
import type { Output } from '../arguments/transfer-options.js'
import type { Block } from '../format/block.js'
import { contentHash } from '../format/content-hash.js'
import { type ExportHeader, writeHeader } from '../format/export-header.js'
import type { RecordType } from '../format/marked-ranges.js'
import { RecordWriter } from '../format/record.js'
import type { Span } from '../format/span-record.js'
import { type TopicRecord, encodeRetention, encodeTopicRecord } from '../format/topic-record.js'
import { type FrameType, encodeFrame } from '../format/transfer-frame.js'
import type { Retention } from '../api/topic-api.js'

/** An export has the notes of deleted topics, so that a projection still notices a deletion after a restore. */
export interface Deletion {
  readonly topic: string
  /** The last event of the topic. */
  readonly lastId: bigint
  /** The last id of the log at the deletion. */
  readonly atId: bigint
}

export class ExportWriter {
  /** The events and the payload bytes of the commits so far. */
  events = 0
  bytes = 0
  readonly #output: Output
  /** The hash of all records; it changes if anything but events changes. */
  #recordsHash = contentHash(new Uint8Array())

  constructor(output: Output) {
    this.#output = output
  }

  header(header: ExportHeader & { spans: readonly Span[] }): Promise<void> {
    return this.#write('header', writeHeader(header))
  }

  /**
   * Cursors come last in an export, so this frame also has `heldId`, after which they keep events from the retention.
   */
  topic(topic: string, record: TopicRecord, heldId: bigint | undefined): Promise<void> {
    const frame = new RecordWriter()
      .text(topic)
      .bytes(encodeTopicRecord({ ...record, expiry: undefined }))
    return this.#writeRecord('topic', heldId === undefined ? frame : frame.id(heldId))
  }

  /** Repeats events of earlier exports that were redacted since. They do not count as exported. */
  redacted(blocks: readonly Block[]): Promise<void> {
    return this.#write('commit', commitRecord(blocks.at(-1)!.lastId, blocks))
  }

  /** Some redacted events may be trimmed. A commit with the id 0 has an import erase all trimmed events. */
  eraseTrimmed(): Promise<void> {
    return this.#write('commit', commitRecord(0n, []))
  }

  /** They follow the fields of an empty commit with the id 0, which earlier versions ignore. */
  deletions(deletions: readonly Deletion[]): Promise<void> {
    const frame = commitRecord(0n, [])
    for (const { topic, lastId, atId } of deletions) frame.text(topic).id(lastId).id(atId)
    return this.#write('commit', frame)
  }

  /**
   * The retention of a topic without events. It follows the fields of an empty commit with the id 1. Write it after the
   * events, because earlier versions then take it for a commit that they already have.
   */
  earlyRetention(topic: string, retention: Retention): Promise<void> {
    return this.#writeRecord(
      'commit',
      commitRecord(1n, []).text(topic).bytes(encodeRetention(retention)),
    )
  }

  commit(id: bigint, blocks: readonly Block[]): Promise<void> {
    for (const block of blocks) {
      this.events += block.count
      this.bytes += block.payloadBytes
    }
    return this.#write('commit', commitRecord(id, blocks))
  }

  record(type: RecordType, topic: string, name: string, value: Uint8Array): Promise<void> {
    const frame = new RecordWriter()
    if (type === 'waiting') frame.text(`${topic}:${name}`)
    else frame.text(topic).text(name)
    return this.#writeRecord(type, frame.bytes(value))
  }

  /** Adds a fact to the hash of the records, although it has no frame. */
  hash(bytes: Uint8Array): void {
    this.#recordsHash = contentHash(bytes, this.#recordsHash)
  }

  end(lastId: bigint): Promise<void> {
    const frame = new RecordWriter().number(this.events).number(this.bytes).id(lastId)
    return this.#write('end', frame.number(this.#recordsHash))
  }

  async #writeRecord(type: FrameType, content: RecordWriter): Promise<void> {
    const frame = encodeFrame({ type, content: content.seal() })
    this.hash(frame)
    await this.#output.write(frame)
  }

  async #write(type: FrameType, content: RecordWriter): Promise<void> {
    await this.#output.write(encodeFrame({ type, content: content.seal() }))
  }
}

function commitRecord(id: bigint, blocks: readonly Block[]): RecordWriter {
  const size = blocks.reduce(
    (sum, { topic, bytes }) => sum + 3 * topic.length + bytes.length + 16,
    32,
  )
  const writer = new RecordWriter(size).id(id).number(blocks.length)
  for (const { topic, bytes } of blocks) writer.text(topic).bytes(bytes)
  return writer
}
