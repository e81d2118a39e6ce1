/** An event that a consumer gave up, as the log keeps it in the dead-letter topic. */
import type { DeadLetterOrigin } from '../api/dead-letter-api.js'
import { EventAttributes } from '../api/event-attributes.js'
import type { LogEvent } from '../api/log-event.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import type { AppendPart } from '../append/append-part.js'
import { originsOf } from '../format/dead-letter-origin.js'
import { carriedMs } from '../format/time-tags.js'
import { errorCausesMax, errorStackMax, errorTextMax, letterOriginsMax } from '../limits.js'
import { letterTopicOf } from './letter-topic.js'

/** What a consumer knows about an event that it gives up. */
interface GivenUp {
  consumer: string
  /** The name of the consumer's topics. */
  topics: string
  attempts: number
  error: string | undefined
  /** The letter keeps it only together with `error`. */
  stack?: string | undefined
  /** True if the consumer has the option `deadLetter`. */
  isNamed?: boolean
}

/** The errors of dead letters whose last attempt had no nack. */
export const interruptedAttemptText = 'The program ended during the last attempt'

export function noAckText(timeoutMs: number): string {
  return `No ack came within ${timeoutMs} ms`
}

/** The append that sets an event aside, with its type, its tags and its metadata. */
export function deadLetterPart(event: LogEvent, topic: string, given: GivenUp): AppendPart {
  const { consumer, topics, attempts, error, stack } = given
  // The letters of other topics must not come under the retention of this one.
  const isShared = given.isNamed === true && isOverSeveral(topics)
  const isDefault = (!isShared && topic === letterTopicOf(event.topic)) || undefined
  const { deadLetter: before, ...metadata } = event.metadata ?? {}
  const origin: DeadLetterOrigin = {
    topic: event.topic,
    id: String(event.id),
    sequence: event.sequence,
    // The time is needed only if the event is out of order, because otherwise its id tells it.
    ...(carriedMs(event.attributes) !== undefined && { time: event.time.toISOString() }),
    consumer,
    attempts,
    ...(isOverSeveral(topics) && { consumerTopics: topics }),
    ...(isDefault && { isDefault }),
    ...(error !== undefined && { error, stack }),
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
    isDefaultLetter: isDefault,
  }
}

/**
 * The origins of an event that was a dead letter before. They are limited, so that a letter that fails again and again
 * does not grow. The first origin in each topic stays, because an erasure of that topic finds the letter by it.
 */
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
  return shorten(textOf(error, new Set()), errorTextMax)
}

/** The stack of an error, as far as a dead letter keeps it. A long message does not push the frames out. */
export function stackOfError(error: unknown): string | undefined {
  try {
    const { stack } = Object(error) as { stack?: unknown }
    if (typeof stack !== 'string' || stack === '') return undefined
    const frames = Math.max(stack.indexOf('\n    at '), 0)
    const message = shorten(stack.slice(0, frames), errorTextMax)
    return shorten(message + stack.slice(frames), errorStackMax - 1)
  } catch {
    return undefined
  }
}

/** The `error` for a nack whose text and stack come from another process. */
export function reportedError(text: string | undefined, stack: string | undefined): unknown {
  return text === undefined || stack === undefined ? text : { stack, toString: () => text }
}

function shorten(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax)}…`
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
