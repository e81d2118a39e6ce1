/** An event that a consumer gave up, as the log keeps it in the dead-letter topic. */
import type { DeadLetterOrigin } from '../api/dead-letter-api.js'
import { EventAttributes } from '../api/event-attributes.js'
import type { LogEvent } from '../api/log-event.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import type { AppendPart } from '../append/append-part.js'
import { originsOf } from '../format/dead-letter-origin.js'
import { errorCausesMax, errorTextMax, letterOriginsMax } from '../limits.js'

/** What a consumer knows about an event that it gives up. */
interface GivenUp {
  consumer: string
  /** The name of the consumer's topics. */
  topics: string
  attempts: number
  error: string | undefined
}

/** The errors of dead letters whose last attempt had no nack. */
export const interruptedAttemptText = 'The program ended during the last attempt'

export function noAckText(timeoutMs: number): string {
  return `No ack came within ${timeoutMs} ms`
}

/** The append that sets an event aside, with its type, its tags and its metadata. */
export function deadLetterPart(event: LogEvent, topic: string, given: GivenUp): AppendPart {
  const { consumer, topics, attempts, error } = given
  const { deadLetter: before, ...metadata } = event.metadata ?? {}
  const origin: DeadLetterOrigin = {
    topic: event.topic,
    id: String(event.id),
    sequence: event.sequence,
    consumer,
    attempts,
    ...(isOverSeveral(topics) && { consumerTopics: topics }),
    ...(error !== undefined && { error }),
    ...(before !== undefined && { before: keptOrigins(event) ?? before }),
  }
  const json = JSON.stringify({ ...metadata, deadLetter: origin })
  return {
    topic,
    payloads: [event.payload],
    attributes: [new EventAttributes(event.type, event.tags, json)],
    expect: undefined,
    producer: undefined,
    time: undefined,
  }
}

/** Keeps a letter that goes in a circle from growing. An erasure of a topic finds it by its first origin there. */
function keptOrigins(event: LogEvent): DeadLetterOrigin | undefined {
  const origins = originsOf(event)
  if (origins.length === 0) return undefined
  const firstOfTopic = new Map(origins.map((origin) => [origin.topic, origin]))
  return origins
    .filter((origin, at) => at < letterOriginsMax - 1 || firstOfTopic.get(origin.topic) === origin)
    .reduceRight((before, origin) => ({ ...origin, before }))
}

/** The text of an error, as far as a dead letter keeps it. */
export function textOfError(error: unknown): string | undefined {
  if (error === undefined || error === null) return undefined
  const text = textOf(error, new Set())
  return text.length <= errorTextMax ? text : `${text.slice(0, errorTextMax)}…`
}

/** Libraries often say the reason only in a cause, or in the errors of an AggregateError. */
function textOf(error: unknown, seen: Set<unknown>): string {
  try {
    if (typeof error !== 'object' || error === null) return String(error)
    if (seen.has(error) || seen.size >= errorCausesMax) return '…'
    seen.add(error)
    const { cause, errors } = error as { cause?: unknown; errors?: unknown }
    const reasons = [cause, ...(Array.isArray(errors) ? errors.slice(0, errorCausesMax) : [])]
      .filter((reason) => reason !== undefined && reason !== null)
      .map((reason) => textOf(reason, seen))
    const own = ownTextOf(error)
    return reasons.length === 0 ? own : `${own} (caused by ${reasons.join('; ')})`
  } catch {
    return 'an error that cannot become text'
  }
}

/** Leaves out nested objects, such as a request with its credentials. */
function ownTextOf(error: { toString?: () => string }): string {
  const text = error.toString?.()
  if (text !== undefined && !text.startsWith('[object ')) return text
  const fields = Object.entries(error).filter(([, value]) => Object(value) !== value)
  return `{ ${fields.map(([name, value]) => `${name}: ${String(value)}`).join(', ')} }`
}
