/** Takes the steps of a deletion with conditions, up to the one that removes the topic. deletion.sql explains them. */
import { type GoetheError, topicNotFoundError } from '@goethe/core/internal/basics'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import {
  type DeleteConditions,
  hasOpenReplays,
  hasOtherLastEvent,
  hasScheduledEvents,
  isHeldTopic,
} from '@goethe/core/internal/removal'
import type { Database } from '../database/database.js'
import type { DeletionConflict, ErasureState } from '../operations/removals.js'

/** The last step resolves to the state of the erasure `name`, which redacts the dead letters. The others resolve to undefined. */
export async function deletionStep(
  database: Database,
  name: string,
  topic: string,
  { lastId, ifUnused }: DeleteConditions,
): Promise<ErasureState | undefined> {
  const request = {
    name,
    topic,
    lastId: lastId?.toString(),
    ifUnused,
    letters: letterTopicOf(topic),
  }
  // A repeated step gets the response of its first attempt, also if the topic was created again since.
  const step = await database.changeOnce('delete_topic_if', request)
  if (step === null) throw topicNotFoundError(topic)
  if (step.conflict !== undefined) throw errorOf(topic, step.conflict)
  return step.erasure
}

function errorOf(topic: string, conflict: DeletionConflict): GoetheError {
  if ('lastId' in conflict) return hasOtherLastEvent(topic, BigInt(conflict.lastId))
  if ('heldBy' in conflict) return isHeldTopic(topic, conflict.heldBy)
  if ('replayedTo' in conflict) return hasOpenReplays(topic, conflict.replayedTo)
  return hasScheduledEvents(topic)
}
