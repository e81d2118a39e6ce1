/**
 * What a stream has besides its events. Each change is an event of the stream's state topic, and the
 * last one is the present state. A topic that only other APIs have used has no such state.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import type { Producer } from './producer-order.js'

export interface StreamRecord {
  /** As the creator of the stream wrote it. */
  readonly contentType: string
  /** The stream expires when nobody has used it for this long. */
  readonly ttlSeconds?: number | undefined
  /** The stream expires at this time, in the format of RFC 3339. */
  readonly expiresAt?: string | undefined
  /** The creator may not delete events, so the expiry removes only marked messages. */
  readonly expiresOnlyMarked?: true | undefined
  readonly isClosed?: true | undefined
  /** The request that closed the stream, if it named a producer. */
  readonly closedBy?: Producer | undefined
  readonly fork?: Fork | undefined
  /** The events of other topics that come before the stream's own ones. */
  readonly inherited?: readonly Inherited[] | undefined
  /** The offset after which the stream's own events begin. Earlier ones belong to a deleted stream. */
  readonly start?: string | undefined
  /** How many streams are forks of this one. */
  readonly forks?: number | undefined
  /** 'kept' while forks need the events, 'removed' when nobody does. */
  readonly deleted?: 'kept' | 'removed' | undefined
  /** The offset at which a kept stream ended. Later events of the topic are not its own. */
  readonly end?: string | undefined
}

/** How a fork was created. */
export interface Fork {
  /** The topic of the source. */
  readonly source: string
  readonly offset: string
  /** Messages or bytes after the offset. */
  readonly subOffset: number
}

/** A range of events of a topic: after one offset, and up to another. */
export interface Inherited {
  readonly topic: string
  readonly after: string
  readonly through: string
}

export const jsonType = 'application/json'

/** The state of a topic that only other APIs have used. */
export const recordOfTopic: StreamRecord = { contentType: jsonType }

export function isStreamRecord(change: LogEvent): boolean {
  return parsed(change) !== undefined
}

export function recordOf(change: LogEvent): StreamRecord {
  const record = parsed(change)
  if (record !== undefined) return record
  throw new GoetheError(
    'GOETHE_CORRUPT',
    `Event ${change.id} of topic '${change.topic}' is not the state of a stream; delete this topic ` +
      'to read the messages as a stream of JSON',
  )
}

function parsed(change: LogEvent): StreamRecord | undefined {
  try {
    const record = change.json<StreamRecord>()
    return typeof record.contentType === 'string' ? record : undefined
  } catch {
    return undefined
  }
}
