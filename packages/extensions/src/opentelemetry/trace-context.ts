import {
  type Link,
  type SpanContext,
  ROOT_CONTEXT,
  context,
  propagation,
  trace,
} from '@opentelemetry/api'
import type { LogEvent, NewEvent } from '@goethe/core'
import { type NewEvents, mapEvents, withMetadata } from '../new-events.js'

/** Adds the active trace context, if there is one, to the events that have none of their own. */
export function withTraceContext(events: NewEvents): NewEvents {
  const fields = {}
  propagation.inject(context.active(), fields)
  if (Object.keys(fields).length === 0) return events
  return mapEvents(events, (event) => {
    const own = spanIn((event as NewEvent | undefined)?.metadata)
    return own === undefined ? withMetadata(event, fields) : event
  })
}

/** Returns links to the spans in which the events were appended. */
export function linksTo(events: readonly LogEvent[]): Link[] {
  return events.flatMap(({ id, metadata }) => {
    const appended = spanIn(metadata)
    if (appended === undefined) return []
    return { context: appended, attributes: { 'messaging.message.id': String(id) } }
  })
}

function spanIn(metadata: object | undefined): SpanContext | undefined {
  if (metadata === undefined) return undefined
  return trace.getSpanContext(propagation.extract(ROOT_CONTEXT, metadata))
}
