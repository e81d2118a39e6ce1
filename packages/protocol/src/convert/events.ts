/** Converts single events. */
import { LogEvent } from '@goethe/core'
import { carriedMs, withTime } from '@goethe/core/internal/format'
import { attributesOf } from '../fields/attribute-fields.js'
import type { Event as EventMessage } from '../gen/goethe/v1/read_pb.js'
import { msOfTimeFields, timeFieldsOf } from '../fields/time-fields.js'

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
  return ms === undefined ? message : Object.assign(message, timeFieldsOf(ms))
}

export function eventFromMessage(message: EventMessage): LogEvent {
  const { topic, id, sequence, payload, type, tags, metadata } = message
  const attributes = withTime(attributesOf(type, tags, metadata), id, msOfTimeFields(message))
  return new LogEvent(id, Number(sequence), topic, payload, attributes)
}
