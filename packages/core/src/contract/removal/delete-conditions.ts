/** The conditions of `deleteTopic`, and the errors with which every log refuses a deletion that breaks one. */
import type { DeleteTopicOptions } from '../api/topic-api.js'
import { checkBoolean, checkOptions } from '../arguments/arguments.js'
import { describeValue } from '../arguments/names.js'
import { beyondAllIds } from '../arguments/position.js'
import { ArgumentError, GoetheError } from '../errors.js'

export interface DeleteConditions {
  readonly lastId: bigint | undefined
  readonly ifUnused: boolean
}

/** Throws ArgumentError for wrong options. */
export function checkDeleteOptions(options: DeleteTopicOptions | undefined): DeleteConditions {
  checkOptions(options, ['lastId', 'ifUnused'])
  const { lastId, ifUnused } = options ?? {}
  // A lookup that has found nothing must not lift the condition.
  if (lastId === undefined && 'lastId' in Object(options)) {
    throw new ArgumentError(
      "'lastId' is undefined, so the topic would be deleted whatever its last event is. If you mean that, leave the key out",
    )
  }
  if (
    lastId !== undefined &&
    (typeof lastId !== 'bigint' || lastId < 0n || lastId > beyondAllIds)
  ) {
    throw new ArgumentError(
      `'lastId' must be the id of an event, as a bigint; got ${describeValue(lastId)}`,
    )
  }
  return { lastId, ifUnused: checkBoolean('ifUnused', ifUnused) }
}

/** Drops the index that `topics.map(log.deleteTopic, log)` passes with its array. Any other number stays, and is refused. */
export function withoutIndex(
  topic: string,
  options: DeleteTopicOptions | undefined,
  array: unknown,
): DeleteTopicOptions | undefined {
  const isIndex = typeof options === 'number' && Array.isArray(array) && array[options] === topic
  return isIndex ? undefined : options
}

export function hasConditions({ lastId, ifUnused }: DeleteConditions): boolean {
  return lastId !== undefined || ifUnused
}

/** The error for a topic whose last event is not the expected one. `lastId` is the actual one. */
export function hasOtherLastEvent(topic: string, lastId: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was not deleted, because event ${lastId} was appended in the meantime; to remove that event too, delete the topic again`,
    { details: { topic, lastId } },
  )
}

/** The error of `ifUnused` for a topic that a consumer holds. */
export function isHeldTopic(topic: string, consumer: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was not deleted, because consumer '${consumer}' holds it; release the hold, or delete the topic without 'ifUnused'. ` +
      'A handler holds its own event too, so await its ack() first',
    { details: { topic, consumer } },
  )
}

/** The error of `ifUnused` for a topic with scheduled events. */
export function hasScheduledEvents(topic: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was not deleted, because it has scheduled events; unschedule them, or delete the topic without 'ifUnused'`,
    { details: { topic } },
  )
}
