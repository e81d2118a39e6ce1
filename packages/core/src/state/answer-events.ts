/**
 * The events of an answer. They stay plain copies until a reader needs blocks, because encoding them would take
 * a large share of the first read.
 */
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { blocksOf } from '../format/block-parts.js'
import { JoinedBlocks } from '../format/joined-blocks.js'
import { payloadBytesOf } from '../format/own-events.js'

/** About how much memory a copy takes besides its content. */
const bytesPerCopy = 280

/** One object for each event, because garbage collections move everything that an answer keeps. */
interface Copy
  extends
    Pick<LogEvent, 'id' | 'sequence'>,
    Pick<EventAttributes, 'type' | 'tags' | 'metadataJson'> {
  /** Where its payload ends. */
  readonly end: number
}

const noBytes = new Uint8Array(0)
const noTags: readonly string[] = []

export class AnswerEvents {
  /** Number of events. */
  events = 0
  /** Bytes of their content. */
  bytes = 0
  /** The id of the last event; 0n if there is none. */
  lastId = 0n
  readonly #topic: string
  #blocks: JoinedBlocks | undefined
  /** The events after those in `#blocks`. */
  #copies: Copy[] = []
  #payloads = noBytes
  #copiesBytes = 0

  constructor(topic: string) {
    this.#topic = topic
  }

  /** Bytes of memory. */
  get capacity(): number {
    return (this.#blocks?.capacity ?? 0) + this.#copiesBytes + this.#payloads.length
  }

  /** Adds copies of events, which come after all others. */
  add(events: readonly LogEvent[]): void {
    let end = this.#end()
    let tags = this.#copies.at(-1)?.tags ?? noTags
    this.#reserve(end + payloadBytesOf(events))
    for (let at = 0; at < events.length; at++) {
      const { id, sequence, payload } = events[at]!
      // Only events with attributes match a query.
      const attributes = events[at]!.attributes!
      const { type, metadataJson, size } = attributes
      if (!areSame(tags, attributes.tags)) tags = attributes.tags.slice()
      this.#payloads.set(payload, end)
      end += payload.length
      this.#copies.push({ id, sequence, type, tags, metadataJson, end })
      this.#copiesBytes += bytesPerCopy + size
      this.bytes += payload.length + size
      this.lastId = id
    }
    this.events += events.length
  }

  /** New copies of the events from an id on. */
  decoded(firstId: bigint): LogEvent[] {
    const later = this.#copied(firstId)
    return this.#blocks?.decoded(firstId).concat(later) ?? later
  }

  encoded(): JoinedBlocks {
    this.#blocks ??= new JoinedBlocks(this.#topic)
    if (this.#copies.length > 0) this.#blocks.add(...blocksOf(this.#copied(0n)))
    this.#copies = []
    this.#payloads = noBytes
    this.#copiesBytes = 0
    return this.#blocks
  }

  #end(): number {
    return this.#copies.at(-1)?.end ?? 0
  }

  /** Leaves some room, because an append follows most reads. */
  #reserve(bytes: number): void {
    if (bytes <= this.#payloads.length) return
    const larger = new Uint8Array(Math.ceil(bytes * (this.#end() === 0 ? 1.125 : 1.5)))
    larger.set(this.#payloads)
    this.#payloads = larger
  }

  #copied(firstId: bigint): LogEvent[] {
    const { buffer } = this.#payloads.slice(0, this.#end())
    const events: LogEvent[] = []
    let at = 0
    for (const { id, sequence, type, tags, metadataJson, end } of this.#copies) {
      const payload = new Uint8Array(buffer, at, end - at)
      at = end
      if (id < firstId) continue
      const attributes = new EventAttributes(type, tags.slice(), metadataJson)
      events.push(new LogEvent(id, sequence, this.#topic, payload, attributes))
    }
    return events
  }
}

function areSame(tags: readonly string[], others: readonly string[]): boolean {
  if (tags.length !== others.length) return false
  for (let at = 0; at < tags.length; at++) if (tags[at] !== others[at]) return false
  return true
}

export function contentBytesOf(events: readonly LogEvent[]): number {
  let bytes = 0
  for (const { payload, attributes } of events) bytes += payload.length + (attributes?.size ?? 0)
  return bytes
}
