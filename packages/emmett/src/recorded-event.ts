/**
 * Converts events between Emmett and the log. An id is Emmett's global position, and a sequence its stream position.
 */
import {
  type Event,
  JSONParser,
  type ReadEvent,
  type ReadEventMetadataWithGlobalPosition,
} from '@event-driven-io/emmett'
import type { LogEvent, NewEvent, Receipt, Redaction } from '@goethe/core'
import { checkKeptInJson } from '@goethe/core/internal/append'
import { streamOf } from './stream-topic.js'

/** What the store adds to the metadata of the events that it returns. */
export type GoetheReadEventMetadata = ReadEventMetadataWithGlobalPosition & {
  /** Defined if the event was redacted or lost, so that its data is gone. */
  readonly redacted?: Redaction
}

/** An event without its data. If damage destroyed the event, it has `redacted.lost` and no type. */
export interface GoetheRedactedEvent {
  readonly type: string | undefined
  readonly data: undefined
  readonly metadata: GoetheReadEventMetadata & { readonly redacted: Redaction }
}

/** Returns the event that takes the place of a redacted one, or undefined to leave it out. */
export type ReplaceRedacted = (event: GoetheRedactedEvent) => Event | undefined

/** An event as the store returns it. */
export type GoetheReadEvent<EventType extends Event = Event> = ReadEvent<
  EventType,
  GoetheReadEventMetadata
>

/** An event with the metadata of its application, before or after the store adds its own. */
interface PlainEvent {
  readonly type: string | undefined
  readonly data: unknown
  readonly metadata?: object | undefined
}

/**
 * Returns an event as the log appends it. As in Emmett's own stores, a bigint becomes its decimal
 * text, and a Date its ISO text. Throws ArgumentError for content that JSON would lose, such as a Map.
 */
export function newEventOf(event: Event, tags: readonly string[] | undefined): NewEvent {
  const { type, data, metadata } = event as PlainEvent
  const stored = {
    type,
    payload: JSONParser.stringify(data),
    ...(metadata && { metadata: JSON.parse(JSONParser.stringify(metadata)) as object }),
    ...(tags && { tags }),
  }
  checkKeptInJson('data', data, type)
  checkKeptInJson('metadata', metadata, type)
  return stored
}

/**
 * Returns a stored event, or undefined if it has no type or `replaceRedacted` leaves it out. With `takesAny`, a payload
 * that is not JSON comes as text or bytes.
 */
export function readEventOf<EventType extends Event>(
  event: LogEvent,
  replaceRedacted: ReplaceRedacted | undefined,
  takesAny = false,
): GoetheReadEvent<EventType> | undefined {
  const { id, sequence, topic, type, metadata } = event
  const position = [streamOf(topic), id, sequence] as const
  if (replaceRedacted !== undefined && event.redacted !== undefined) {
    const redacted: unknown = recorded({ type, data: undefined, metadata }, ...position)
    const other: PlainEvent | undefined = replaceRedacted(redacted as GoetheRedactedEvent)
    return (
      other && recorded({ ...other, metadata: { ...other.metadata, ...metadata } }, ...position)
    )
  }
  if (type === undefined) return undefined
  try {
    return recorded({ type, data: event.data, metadata }, ...position)
  } catch (error) {
    if (takesAny && error instanceof SyntaxError) {
      const { payload } = event
      // Decoding puts U+FFFD in the place of bytes that are not UTF-8. Such a payload comes as bytes.
      const text = event.text()
      return recorded(
        { type, data: text.includes('\ufffd') ? payload : text, metadata },
        ...position,
      )
    }
    // Another program's payload need not be JSON. It fails only those that ask for its data.
    const foreign = recorded<EventType>({ type, data: undefined, metadata }, ...position)
    return Object.defineProperty(foreign, 'data', { enumerable: false, get: () => event.data })
  }
}

/** Returns the events of an append as a reader gets them, but with the data that was appended. */
export function appendedEvents<EventType extends Event>(
  events: readonly EventType[],
  streamName: string,
  { firstId, firstSequence }: Receipt,
): GoetheReadEvent<EventType>[] {
  return events.map((event, index) =>
    recorded(event as PlainEvent, streamName, firstId + BigInt(index), firstSequence + index),
  )
}

function recorded<EventType extends Event>(
  { type, data, metadata }: PlainEvent,
  streamName: string,
  id: bigint,
  sequence: number,
): GoetheReadEvent<EventType> {
  const added: GoetheReadEventMetadata = {
    messageId: String(id),
    streamName,
    streamPosition: BigInt(sequence),
    globalPosition: id,
  }
  // The compiler cannot derive Emmett's conditional types of metadata for an unknown event.
  return {
    type,
    data,
    kind: 'Event',
    metadata: { ...metadata, ...added },
  } as unknown as GoetheReadEvent<EventType>
}
