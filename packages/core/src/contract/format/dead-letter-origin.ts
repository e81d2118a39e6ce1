/** What the metadata of a dead letter says about its event. */
import { checkCursorTopics, topicsOfCursor } from '../arguments/cursor-topics.js'
import { nameBytes } from '../arguments/names.js'
import { type CheckedTopics, selects } from '../arguments/position.js'
import type { DeadLetterOrigin } from '../api/dead-letter-api.js'
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { isOwnTopic } from './own-records.js'
import { withTime } from './timed-attributes.js'
import { earliestTimeMs } from '../limits.js'

/** Where a dead letter comes from; undefined for any other event. */
export function originOf({
  attributes,
}: Pick<LogEvent, 'attributes'>): DeadLetterOrigin | undefined {
  // Most events have none, and parsing all metadata would take time.
  if (attributes?.metadataJson?.includes('"deadLetter"') !== true) return undefined
  const origin = attributes.metadata?.['deadLetter']
  return isOrigin(origin) ? origin : undefined
}

/** The origin of a dead letter, then that of its event if this was a dead letter too, and so on. */
export function originsOf(event: Pick<LogEvent, 'attributes'>): DeadLetterOrigin[] {
  const origins: DeadLetterOrigin[] = []
  for (let origin: unknown = originOf(event); isOrigin(origin); origin = origin.before)
    origins.push(origin)
  return origins
}

/** Imports, and logs of versions that did not reserve the name, may have any value there. */
function isOrigin(value: unknown): value is DeadLetterOrigin {
  if (typeof value !== 'object' || value === null) return false
  const { topic, id, sequence, consumer, consumerTopics } = value as Record<string, unknown>
  if (typeof id !== 'string' || !/^\d{1,20}$/.test(id) || BigInt(id) >= 2n ** 64n) return false
  if (!Number.isSafeInteger(sequence) || (sequence as number) < 0) return false
  try {
    nameBytes('topic', topic)
    nameBytes('consumer', consumer)
    if (consumerTopics === undefined) return true
    return checkCursorTopics(consumerTopics as string).name === consumerTopics
  } catch {
    return false
  }
}

/**
 * Adds the origin of a dead letter to the JSON that replaces its metadata, so that it stays a dead
 * letter. Leaves out the error and what the program stored, which may quote the event.
 */
export function withOriginOf(event: Pick<LogEvent, 'attributes'>, metadataJson: string): string {
  const origin = originOf(event)
  if (origin === undefined) return metadataJson
  return JSON.stringify({ ...(JSON.parse(metadataJson) as object), deadLetter: bare(origin) })
}

function bare(origin: DeadLetterOrigin): DeadLetterOrigin {
  const { topic, id, sequence, consumer, attempts, consumerTopics } = origin
  const time = originMsOf(origin) === undefined ? undefined : origin.time
  const before = isOrigin(origin.before) ? bare(origin.before) : undefined
  const isDefault = origin.isDefault === true || undefined
  return { topic, id, sequence, time, consumer, attempts, consumerTopics, isDefault, before }
}

/**
 * Whether an event is a dead letter of another event in the same topics. Queries and consumers of
 * several topics leave it out; otherwise they would find one event twice. The same goes for a server's
 * records about other topics, unless the selector asks for these.
 */
export function isCopyWithin(
  selector: CheckedTopics,
  event: Pick<LogEvent, 'attributes'> & { readonly topic: string },
): boolean {
  if (selector.type === 'topic') return false
  if (isOwnTopic(event.topic)) return selector.type === 'prefix' && !isOwnTopic(selector.prefix)
  // It may have come through other dead-letter topics.
  for (let origin: unknown = originOf(event); isOrigin(origin); origin = origin.before)
    if (selector.matches(origin.topic)) return true
  return false
}

/** The name of the topics of the consumer that gave an event up. */
export function topicsOf({
  topic,
  consumerTopics,
}: Pick<DeadLetterOrigin, 'topic' | 'consumerTopics'>): string {
  return consumerTopics ?? topic
}

/** Whether a consumer with this name gave an event of these topics up, even if it had other topics then. */
export function isOf(event: LogEvent, topics: string, consumer: string): boolean {
  const origin = originOf(event)
  return origin?.consumer === consumer && selects(topicsOfCursor(topics), origin.topic)
}

/** The event as it was before the consumer gave it up; undefined if this is no dead letter. */
export function originalOf(event: LogEvent): LogEvent | undefined {
  const origin = originOf(event)
  if (origin === undefined) return undefined
  const metadata: Record<string, unknown> = { ...event.metadata, deadLetter: origin.before }
  if (origin.before === undefined) delete metadata['deadLetter']
  const json = Object.keys(metadata).length === 0 ? undefined : JSON.stringify(metadata)
  const { type, tags } = event
  const hasAttributes = type !== undefined || tags.length > 0 || json !== undefined
  const attributes = hasAttributes ? new EventAttributes(type, tags, json) : undefined
  const id = BigInt(origin.id)
  const timed = withTime(attributes, id, originMsOf(origin))
  return new LogEvent(id, origin.sequence, origin.topic, event.payload, timed)
}

/** The time of an event that was out of order. An import may have any value there. */
export function originMsOf({ time }: DeadLetterOrigin): number | undefined {
  const ms =
    typeof time === 'string' && /^\d{4}-[\d-]{5}T[\d:.]{12}Z$/.test(time) && Date.parse(time)
  return ms !== false && ms >= earliestTimeMs ? ms : undefined
}
