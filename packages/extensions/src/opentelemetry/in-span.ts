import type { TracedStep } from '@goethe/core/internal/api'
import { isError } from '@goethe/core/internal/support'
import { type Link, SpanKind, type SpanOptions, SpanStatusCode, trace } from '@opentelemetry/api'
import { isGoetheError } from '@goethe/core'

/** What a span is about. The attributes follow OpenTelemetry's conventions for messaging. */
interface Subject {
  readonly operation: 'append' | 'process'
  readonly topics: readonly string[]
  readonly types: readonly (string | undefined)[]
  readonly consumer?: string | undefined
  readonly links?: Link[]
}

/** Runs work in an active span, which ends with the work and shows its error. */
export function inSpan<Result>(subject: Subject, work: () => Promise<Result>): Promise<Result> {
  const { operation, topics, types, consumer, links = [] } = subject
  const topic = onlyOne(topics)
  const options = {
    kind: operation === 'append' ? SpanKind.PRODUCER : SpanKind.CONSUMER,
    links,
    attributes: {
      'messaging.system': 'goethe',
      'messaging.operation.name': operation,
      'messaging.operation.type': operation === 'append' ? 'send' : 'process',
      ...(topic !== undefined && { 'messaging.destination.name': topic }),
      ...(consumer !== undefined && { 'messaging.consumer.group.name': consumer }),
      ...(types.length > 1 && { 'messaging.batch.message_count': types.length }),
    },
  }
  // The name has the type, because there may be a topic for each order, and tools group by names.
  const name = [operation, onlyOne(types)].filter(Boolean).join(' ')
  return inActiveSpan(name, options, work)
}

/** The span of one attempt of a workflow's step. Its name has the workflow, because that of a step may have an id. */
export function inStepSpan<Result>(step: TracedStep, work: () => Promise<Result>): Promise<Result> {
  const attributes = {
    'goethe.workflow': step.workflow,
    'goethe.run': step.run,
    'goethe.step': step.name,
    'goethe.attempt': step.attempt,
  }
  return inActiveSpan(`step ${step.workflow}`, { attributes }, work)
}

function inActiveSpan<Result>(
  name: string,
  options: SpanOptions,
  work: () => Promise<Result>,
): Promise<Result> {
  return trace.getTracer('@goethe/opentelemetry').startActiveSpan(name, options, async (span) => {
    try {
      return await work()
    } catch (error) {
      const { name: errorName, message } = isError(error) ? error : new Error(String(error))
      span.setStatus({ code: SpanStatusCode.ERROR, message })
      span.setAttribute('error.type', isGoetheError(error) ? error.code : errorName)
      throw error
    } finally {
      span.end()
    }
  })
}

/** Returns the value that all have in common, or undefined. */
function onlyOne<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined
}
