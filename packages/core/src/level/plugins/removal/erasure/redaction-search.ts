/** Finds the events that a redaction must look at. */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import type { CheckedRedaction } from '../../../../contract/arguments/erasure-options.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import {
  type CheckedSelector,
  checkSelector,
  wholeLog,
  withLetters,
} from '../../../../contract/arguments/position.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { type OrderedReadOptions, logOrderKey } from '../../../../contract/read/exact-period.js'
import type { Reader } from '../../../../contract/read/reader.js'
import { hasLetterNotes } from '../legacy/earlier-letters.js'
import { deadLetterTopics } from '../../../store/erasure-records.js'
import type { TrimContext } from '../trim-context.js'

export interface SearchContext extends TrimContext {
  /** Reads the matching events after an id, also dead letters. It reports damage only after the intact ones. */
  read(topics: CheckedSelector, match: CheckedQuery | undefined, afterId: bigint): Reader
}

/** Yields each event once, in batches. It reports damage only after the intact events. */
export async function* eventsToRedact(
  context: SearchContext,
  topics: TopicSelector,
  { query, period }: CheckedRedaction,
): AsyncGenerator<readonly LogEvent[]> {
  // Dead letters have the type and the tags of their events, and may be in any topic.
  if (query !== undefined || !(await hasLetterNotes(context.store)))
    return yield* context.read(wholeLog(), query, 0n).batches()
  const letterTopics = await deadLetterTopics(context.store, context.scans)
  const isOther = ({ topic }: LogEvent): boolean => !letterTopics.has(topic)
  let damage: Error | undefined
  async function* noting(reader: Pick<Reader, 'batches'>): AsyncGenerator<readonly LogEvent[]> {
    try {
      yield* reader.batches()
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
      damage ??= error
    }
  }
  let lastId = 0n
  const inLogOrder: OrderedReadOptions = { ...period, [logOrderKey]: true }
  for await (const events of noting(context.readPeriod(topics, inLogOrder))) {
    lastId = events.at(-1)?.id ?? lastId
    yield events.filter(isOther)
  }
  // The read of a period ends at damage, so a plain read takes the rest.
  if (damage !== undefined) {
    for await (const events of noting(
      context.read(withLetters(checkSelector(topics)), undefined, lastId),
    ))
      yield events.filter(isOther)
  }
  for (const topic of letterTopics)
    yield* noting(context.read({ type: 'topic', topic }, undefined, 0n))
  if (damage !== undefined) throw damage
}
