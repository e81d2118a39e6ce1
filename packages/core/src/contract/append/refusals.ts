/** The errors with which every log refuses an append whose arguments are valid. */
import { isLetterTopic, reservedNameText } from '../arguments/letter-names.js'
import type { Expectation } from '../api/append-api.js'
import type { LogEvent } from '../api/log-event.js'
import { GoetheError } from '../errors.js'
import { waitingBytesMax } from '../limits.js'
import type { AppendPart } from './append-part.js'
import { scheduledBytes } from './schedule-check.js'

/** Returns the error for the first event of a part that is too large, if there is one. */
export function sizeRefusal(
  { topic, payloads, changes }: AppendPart,
  eventBytesMax: number,
): GoetheError | undefined {
  // A part is what an append adds to one topic. Its `changes` add or remove scheduled events.
  if (changes !== undefined) {
    for (const added of changes.added) {
      const bytes = scheduledBytes(added)
      if (bytes > waitingBytesMax) return tooLargeToWait(added.topic, bytes)
      const { length } = added.payload
      if (length > eventBytesMax) return tooLarge(added.topic, length, eventBytesMax)
    }
  }
  for (const { length } of payloads) {
    if (length > eventBytesMax) return tooLarge(topic, length, eventBytesMax)
  }
  return undefined
}

/** Creates the error that names the expected and the actual state of a topic. */
export function unmetExpectation(
  topic: string,
  expect: Expectation,
  lastId: bigint,
  lastSequence: number,
): GoetheError {
  // The name has the ending that is reserved for the topics of dead letters.
  if (expect === 'exists' && lastSequence === 0 && isLetterTopic(topic))
    return new GoetheError('GOETHE_TOPIC_NOT_FOUND', reservedNameText(topic), {
      details: { topic },
    })
  const actual =
    lastSequence === 0 ? 'it is empty' : `its last event is ${lastId} (sequence ${lastSequence})`
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was expected ${describeExpectation(expect)}, but ${actual}; read the topic and decide again`,
    { details: { topic, lastId: lastSequence === 0 ? undefined : lastId, lastSequence } },
  )
}

function describeExpectation(expect: Expectation): string {
  if (expect === 'empty') return 'to be empty'
  if (expect === 'exists') return 'to exist'
  return typeof expect === 'number' ? `to end at sequence ${expect}` : `at event ${expect}`
}

export function deletedSince(topic: string, after: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was deleted after event ${after}: read it, and decide again`,
    { details: { topic } },
  )
}

/** Creates the error for an append whose condition `unless` has found this event. */
export function conflictWith(
  appendedTo: string,
  event: Pick<LogEvent, 'topic' | 'type'> & { readonly id?: bigint },
): GoetheError {
  const { topic, type, id } = event
  const which = id === undefined ? 'An event' : `Event ${id}`
  const described = type === undefined ? '' : ` of type '${type}'`
  return new GoetheError(
    'GOETHE_CONFLICT',
    `${which}${described} in topic '${topic}' prevents this append to '${appendedTo}': read it, and ` +
      'decide again',
    { details: { topic } },
  )
}

/** The message lacks the key, because servers log messages. */
export function keyConflict(topic: string, idempotencyKey: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `An append to topic '${topic}' has used this idempotency key for other content: repeat that append ` +
      'exactly, or use a new key',
    { details: { topic, idempotencyKey } },
  )
}

/** The message lacks the key, because servers log messages. */
export function eventKeyConflict(topic: string, key: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Another event for topic '${topic}' has the same key as one of this call, but other content, so nothing was ` +
      "stored. The key is in 'details.idempotencyKey'. Give a new event a new key, or pass a 'fingerprint' if " +
      'the content of a repetition may differ',
    { details: { topic, idempotencyKey: key } },
  )
}

/** Creates the error for a sequence that is neither the next one nor has a known result. */
export function sequenceRefusal(
  topic: string,
  producerId: string,
  sequence: number,
  expected: number,
): GoetheError {
  const why =
    sequence > expected
      ? `sequence ${expected} must be appended before ${sequence}`
      : `sequence ${sequence} was appended long ago and its result is no longer remembered; the next new append must have sequence ${expected}`
  return sequenceError(topic, producerId, expected, why)
}

export function unorderedParts(
  topic: string,
  producerId: string,
  sequence: number,
  before: number,
): GoetheError {
  const why = `the parts of one appendAll need successive sequences, but ${sequence} follows ${before}`
  return sequenceError(topic, producerId, before + 1, why)
}

function sequenceError(
  topic: string,
  producerId: string,
  expectedSequence: number,
  why: string,
): GoetheError {
  return new GoetheError(
    'GOETHE_PRODUCER_SEQUENCE',
    `Producer '${producerId}' of topic '${topic}': ${why}`,
    { details: { topic, expectedSequence } },
  )
}

export function partlyRepeated(): GoetheError {
  return new GoetheError(
    'GOETHE_PRODUCER_SEQUENCE',
    'Only some parts of this appendAll were appended before; retry exactly the same parts with ' +
      'the same producer sequences',
  )
}

function tooLarge(topic: string, bytes: number, bytesMax: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `An event of ${bytes} bytes for topic '${topic}' is larger than eventBytesMax (${bytesMax}); store the data elsewhere and append a reference`,
    { details: { topic } },
  )
}

function tooLargeToWait(topic: string, bytes: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `A scheduled event can have at most ${waitingBytesMax} bytes, with its tags, metadata and condition; ` +
      `one for topic '${topic}' has ${bytes}`,
    { details: { topic } },
  )
}

export function inFuture(topic: string, aheadNs: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_TIME_IN_FUTURE',
    `The time for topic '${topic}' is ${aheadNs / 1_000_000_000n} s ahead of the clock; ` +
      'check the time and the clock. A time that is given as an id counts UNIX nanoseconds',
    { details: { topic } },
  )
}
