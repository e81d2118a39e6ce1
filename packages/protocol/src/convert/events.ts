/** Converts single events. */
import { LogEvent } from '@goethe/core'
import { carriedMs, withTime } from '@goethe/core/internal'
import { attributesOf, msOfTimeField, timeField } from '../fields/attribute-fields.js'
import type { Event as EventMessage } from '../gen/goethe/v1/read_pb.js'

export function eventToMessage(event: LogEvent): EventMessage {
  const { topic, id, sequence, payload, type = '', tags, attributes } = event
  const message: EventMessage = {
    $typeName: 'goethe.v1.Event',
    topic,
    id,
    sequence: BigInt(sequence),
    payload,
    type,
    tags: [...tags],
    metadata: attributes?.metadataJson ?? '',
  }
  const ms = carriedMs(attributes)
  if (ms !== undefined) message.time = timeField(ms)
  return message
}

export function eventFromMessage(message: EventMessage): LogEvent {
  const { topic, id, sequence, payload, type, tags, metadata, time } = message
  const attributes = withTime(attributesOf(type, tags, metadata), id, msOfTimeField(time))
  return new LogEvent(id, Number(sequence), topic, payload, attributes)
}
