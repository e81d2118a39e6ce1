/**
 * Tells what an error means for the appends that were sent, and creates the client's own errors. A group is the appends
 * of several callers that were sent as one. A producer is a name under which the client numbers its appends, so that
 * the server recognizes a repeated one.
 *
 * A `part` is what an append adds to one topic. Its `also` has the other parts of an `appendAll`, and its `changes` are
 * the events that it schedules or unschedules. `done` is set only if the client has chosen the producer.
 */
import { GoetheError, type GoetheErrorCode } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import type { StreamedAppend } from '@goethe/protocol'
import type { NumberedAppend } from './producer-pool.js'

/** Errors that guarantee that nothing was appended. */
export const harmless: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_CONFLICT',
  'GOETHE_EVENT_TOO_LARGE',
  'GOETHE_FORBIDDEN',
  'GOETHE_INVALID_ARGUMENT',
  'GOETHE_LIMIT',
  'GOETHE_READ_ONLY',
  'GOETHE_TIME_IN_FUTURE',
])

/** True if only one event of a group is wrong. The other events are then sent again. */
export function isOfOneEvent({ code }: GoetheError): boolean {
  return code === 'GOETHE_EVENT_TOO_LARGE' || code === 'GOETHE_INVALID_ARGUMENT'
}

/** True if the error may concern only one of the events that a group schedules: each names its own topics. */
export function isOfOneChange(
  { part }: { part: { changes?: unknown } },
  { code }: GoetheError,
): boolean {
  return part.changes !== undefined && (code === 'GOETHE_FORBIDDEN' || code === 'GOETHE_FORMAT')
}

/**
 * True if the client may send an append again with another of its producers. The server lacks
 * earlier appends of this producer, for example after its log was restored from an older backup. So
 * it also lacks this append, whose sequence is higher, and will reject a late copy of it. A
 * sequence lower than the expected one is different: that append was stored.
 */
export function isProducerForgotten(
  { part, done }: { readonly part: NumberedAppend; readonly done: unknown },
  { code, details }: GoetheError,
): boolean {
  // Callers that name their own producer must handle this themselves.
  if (code !== 'GOETHE_PRODUCER_SEQUENCE' || done === undefined) return false
  const { topic, expectedSequence } = details
  if (expectedSequence === undefined) return false
  return [part, ...(part.also ?? [])].some(({ topic: name, producer }) => {
    return name === topic && producer !== undefined && producer.sequence > expectedSequence
  })
}

/**
 * Creates the error for an append that was sent and not answered in time; the answer may still
 * come.
 */
export function noAnswerInTime(cause: GoetheError | undefined): GoetheError {
  return new GoetheError(
    'GOETHE_DEADLINE',
    'The append was sent, but no answer came before the deadline: the outcome is unknown; read the topic before you retry',
    { cause },
  )
}

/** Creates the error for an append that was sent and whose answer can no longer arrive. */
export function answerLost(cause: GoetheError | undefined): GoetheError {
  return new GoetheError(
    'GOETHE_OUTCOME_UNKNOWN',
    'The append was sent, but the stream ended before the answer: the outcome is unknown; read the topic before you retry',
    { cause },
  )
}

/** Creates the error for an append of which an attempt got no answer. `cause` has ended the retries. */
export function unknownOutcome(cause: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_OUTCOME_UNKNOWN',
    `The append was sent, and its outcome is unknown. ${isError(cause) ? cause.message : String(cause)}`,
    { cause },
  )
}

/**
 * True if a refusal proves that no earlier attempt was stored either. The server looks for such an attempt before it
 * checks a condition, but after it checks permissions, disk space, sizes and times. These can change between two
 * attempts.
 */
export function isOfAllAttempts({ code }: GoetheError): boolean {
  return code === 'GOETHE_CONFLICT'
}

/** Creates the error for an append that was never sent. */
export function neverSent(cause: GoetheError | undefined): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'The append could not be sent before the deadline: the server was unreachable or too slow; retry later',
    { cause },
  )
}

/** A server of release 0.14 takes a time before 1970 for one in the far future. */
export function withEarlyTime({ part }: { part: StreamedAppend }, error: GoetheError): GoetheError {
  const { code, details } = error
  const isEarly = [part, ...(part.also ?? [])].some(
    ({ topic, time }) => topic === details.topic && time !== undefined && time < 0n,
  )
  if (code !== 'GOETHE_TIME_IN_FUTURE' || !isEarly) return error
  return new GoetheError(
    'GOETHE_FORMAT',
    `The time for topic '${details.topic}' is before 1970, which a server of release 0.14 cannot store: upgrade the server`,
    { cause: error, details },
  )
}

/** Adds the reset of the last stream, if there was one, to the error of an append that got no answer. */
export function withReset(error: GoetheError, reset: GoetheError | undefined): GoetheError {
  if (reset === undefined) return error
  const { code, message, cause = reset, details } = error
  return new GoetheError(code, `${message}. ${reset.message}`, { cause, details })
}

/** Creates the error for an append that the server refused each time for a temporary reason. */
export function refusedAllTheTime(refusal: GoetheError): GoetheError {
  return new GoetheError(
    refusal.code,
    `The server refused every attempt of the append until the deadline. Last reason: ${refusal.message}`,
    { cause: refusal, details: refusal.details },
  )
}
