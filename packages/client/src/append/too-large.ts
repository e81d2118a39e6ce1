import { GoetheError } from '@goethe/core'
import {
  type StreamedAppend,
  appendRequestSize,
  costMaxOf,
  eventLogMethods,
  tooManyItems,
} from '@goethe/protocol'
import type { Group } from './append-group.js'

/** An append costs the server at most this many times the bytes that it counts for in the client. */
const costPerByteMax = 32

/** A simple append with this many events is within every limit of items. */
const fewEvents = 2

/** Returns the error for an append that is not sent because the server would refuse it. */
export function whyTooLarge({ bytes, part }: Group, max: number): GoetheError | undefined {
  if (bytes > max && appendRequestSize(part) > max) return tooManyBytes(part, max)
  const costMax = costMaxOf(max)
  if (bytes * costPerByteMax <= costMax) return undefined
  if (part.payloads.length <= fewEvents && (part.also ?? part.unless ?? part.changes) === undefined)
    return undefined
  const { costOf, request } = eventLogMethods.appendStream
  const cost = costOf!(request.encode([part]), costMax)
  return cost > costMax ? tooManyItems(costMax) : undefined
}

function tooManyBytes(part: StreamedAppend, max: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `An append of ${appendRequestSize(part)} bytes for topic '${part.topic}' is larger than the ` +
      `largest message that the server accepts (limits.messageBytesMax, ${max}); append less at once, or raise that setting`,
    { details: { topic: part.topic } },
  )
}
