/**
 * The errors with which a cursor refuses a commit, or ends a consumer. `topics` is the one string under which the log
 * stores the cursor's topic, prefix or list of topics.
 */
import type { EventReference } from '../api/cursor-api.js'
import { describeTopics, isOverSeveral } from '../arguments/cursor-topics.js'
import { GoetheError } from '../errors.js'
import type { CursorName } from './cursor-name.js'

/** `what` says what somebody else did to the cursor. */
export function fencedError(topics: string, consumer: string, what: string): GoetheError {
  return new GoetheError(
    'GOETHE_FENCED',
    `The cursor of consumer '${consumer}' in ${describeTopics(topics)} was ${what}`,
    { details: { topic: topics, consumer } },
  )
}

/** For a commit from a reader that no longer owns the cursor. */
export function takenOverError(topics: string, consumer: string): GoetheError {
  return fencedError(
    topics,
    consumer,
    'deleted, perhaps with its topic, or moved, or taken over by another reader. If this is the only instance, read again. ' +
      'A cursor has one reader at a time, so use a consumer (log.consumer) to share the events among several instances',
  )
}

/** For a read whose own cursor object has begun another read, or has moved. */
export function overtakenReadError(
  { topic, consumer }: CursorName,
  by: 'read' | 'move',
): GoetheError {
  const what =
    by === 'move'
      ? 'moved back or deleted after this read had begun. Leave the loop, and call cursor.read() again'
      : 'taken over by a later read of the same object. Let each read end before the next one begins. To look at ' +
        'events without taking over, use log.read()'
  return fencedError(topic, consumer, what)
}

/** For a read that would skip events which a trim has removed. */
export function missedEventsError({ topic, consumer }: CursorName): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Retention or a trim has removed events that the cursor '${consumer}' of ${describeTopics(topic)} had not handled. ` +
      'To go on without them, seek the cursor once, as with cursor.seek({ after: (await cursor.position())?.id ?? 0n }). ' +
      'To prevent such losses, pass { hold: true } to log.cursor(). To accept them, pass { skipTrimmed: true }',
    { details: { topic, consumer } },
  )
}

/** For the workers of a consumer. */
export function endedByOthersError(
  topics: string,
  consumer: string,
  how: 'taken' | 'deleted',
): GoetheError {
  return fencedError(topics, consumer, how === 'taken' ? 'taken over by another reader' : how)
}

export function alreadyCommittedError(
  topics: string,
  consumer: string,
  position: EventReference,
  event: EventReference,
): GoetheError {
  const describe = ({ id, sequence }: EventReference): string =>
    isOverSeveral(topics) ? `event ${id}` : `sequence ${sequence}`
  return new GoetheError(
    'GOETHE_ALREADY_COMMITTED',
    `Consumer '${consumer}' of ${describeTopics(topics)} has already committed ` +
      `${describe(position)}, so it cannot commit ${describe(event)}; to move it back, seek the cursor`,
    { details: { topic: topics, consumer } },
  )
}

/** `last` is the last event of the topic, or of the log for a cursor over several topics. */
export function eventNotFoundError(
  topics: string,
  { id, sequence }: EventReference,
  last: EventReference,
): GoetheError {
  if (isOverSeveral(topics)) {
    const end = last.id === 0n ? 'it is empty' : `its last event is ${last.id}`
    return new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `The log has no event ${id}; ${end}. Commit only events that you read from it`,
    )
  }
  const end =
    last.sequence === 0
      ? 'it is empty'
      : `its last event is ${last.id} with sequence ${last.sequence}`
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Topic '${topics}' has no event ${id} with sequence ${sequence}; ${end}`,
    { details: { topic: topics } },
  )
}
