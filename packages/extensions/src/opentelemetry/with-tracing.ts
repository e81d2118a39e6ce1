import type { AppendEntry, BasicLogApi, NewEvent, Payload } from '@goethe/core'
import { type TracingHooks, inStepSpanKey } from '@goethe/core/internal/api'
import { mapEntry, mapScheduled } from '../scheduled-events.js'
import { servableWrapper } from '../served-layer.js'
import { type Appends, replacedAppends } from '../with-appends.js'
import { inSpan, inStepSpan } from './in-span.js'
import { withTraceContext } from './trace-context.js'

/**
 * Returns the log with a span for each append. Its events, also scheduled ones, carry the trace context of
 * the span in their metadata, to which `withEventSpan` links. So do those of `within(transaction)`. All other methods
 * are those of the log. Workflows on this log get a span for each attempt of a step.
 */
export function withTracing<Log extends BasicLogApi>(log: Log): Log {
  const members: Partial<BasicLogApi> & TracingHooks = {
    [inStepSpanKey]: inStepSpan,
    ...replacedAppends(log, tracedAppends),
  }
  return servableWrapper(log, members, tracedAppends) as Log
}

function tracedAppends(log: Appends): Appends {
  return {
    append: (topic, payloads, options) =>
      inAppendSpan([{ topic, payloads }], () =>
        log.append(topic, withTraceContext(payloads), mapScheduled(options, traced)),
      ),
    schedule: (topic, event, options) =>
      inAppendSpan([{ topic, payloads: event }], () => log.schedule(topic, traced(event), options)),
    appendAll(entries, options) {
      // The log refuses what is not an array of entries.
      if (!isArrayOfObjects(entries)) return log.appendAll(entries, options)
      return inAppendSpan(entries, () => log.appendAll(entries.map(withContext), options))
    },
  }
}

function inAppendSpan<Result>(
  entries: readonly AppendEntry[],
  append: () => Promise<Result>,
): Promise<Result> {
  const topics = entries.map(({ topic }) => topic)
  const events = entries.flatMap(({ payloads }) => payloads)
  const types = events.map((event) => (event as NewEvent | undefined)?.type)
  return inSpan({ operation: 'append', topics, types }, append)
}

function withContext(entry: AppendEntry): AppendEntry {
  return mapEntry(entry, traced)
}

function traced(event: Payload | NewEvent): Payload | NewEvent {
  return withTraceContext(event) as Payload | NewEvent
}

function isArrayOfObjects(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'object' && item !== null)
}
