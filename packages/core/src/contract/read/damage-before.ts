/**
 * A scan that begins at an id cannot tell whether events are missing before its first one. A cursor or a consumer knows
 * its sequence, so it sees such a gap, and asks here for the cause.
 */
import type { LogEvent } from '../api/log-event.js'
import type { EventReader, ReadOptions } from '../api/read-api.js'
import { GoetheError, isGoetheError } from '../errors.js'

/** Returns GOETHE_CORRUPT if the predecessor of the event is missing, and no trim has removed it. */
export async function damageBefore(
  log: { read(topic: string, options: ReadOptions): EventReader },
  { topic, id, sequence }: LogEvent,
): Promise<GoetheError | undefined> {
  let previous: LogEvent | undefined
  try {
    const [itself, before] = await log.read(topic, { from: id, reverse: true, limit: 2 }).toArray()
    // A follower in a cluster may not have the event yet.
    if (itself?.id === id) previous = before
  } catch (error) {
    // Most gaps come from trims, so a check that fails for another reason must not fail the read.
    return isGoetheError(error, 'GOETHE_CORRUPT') ? error : undefined
  }
  // A trim leaves no earlier event. Only PostgreSQL can return one here, because its reads do not compare sequences.
  if (previous === undefined || previous.sequence + 1 >= sequence) return undefined
  const [firstSequence, lastSequence] = [previous.sequence + 1, sequence - 1]
  return new GoetheError(
    'GOETHE_CORRUPT',
    `Topic '${topic}' lacks its events of sequence ${firstSequence} to ${lastSequence}, although no trim has removed ` +
      `them. Restore a backup. To go on without them, get the next event with log.seek(topic, ${id}n), handle it, and commit it. ` +
      'A cursor that only seeks to that event stops here again',
    { details: { topic, firstSequence, lastSequence, firstId: previous.id + 1n, lastId: id - 1n } },
  )
}
