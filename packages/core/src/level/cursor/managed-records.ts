/**
 * Recognizes the stored cursors of workflow journals and projections. They have nothing to do with a program's consumer
 * of the same name, so neither inherits the other's progress. managed-cursors.sql does the same.
 *
 * A journal's keeper is the cursor whose hold protects its events. A router is a cursor that passes the events of
 * another topic to the journal's runs.
 */
import { allTopics, isOverSeveral } from '../../contract/arguments/cursor-topics.js'
import { checkQuery } from '../../contract/arguments/event-query.js'
import { isJournalMark, journalMarks } from '../../contract/cursor/journal-marks.js'
import { journalOfRouter, keeperInUse } from '../../contract/cursor/managed-cursors.js'
import {
  holdOfProjection,
  journalConsumers,
  journalKeepers,
} from '../../contract/cursor/place-markers.js'
import { decodeCursor } from '../../contract/format/cursor-entry.js'
import { reportsRange } from '../store/projection-keys.js'
import { decoded } from '../store/stored-entry.js'
import type { CursorContext } from './cursor-context.js'
import { hasHadWorkers } from './held-queries.js'
import { hasNoPosition } from './same-name-cursors.js'

type Context = Pick<CursorContext, 'store' | 'cursors' | 'readFrom'>

/** `topics` is the name of the cursor's topics. Routers do not count, because nothing proves them. */
export async function isManaged(
  context: Context,
  topics: string,
  consumer: string,
): Promise<boolean> {
  if (
    consumer.startsWith(holdOfProjection('')) &&
    (await isOfProjection(context, topics, consumer))
  )
    return true
  const isOfJournal = journalConsumers.includes(consumer) || journalKeepers.includes(consumer)
  return isOfJournal && isJournal(context, topics)
}

/** A journal does not store which topics it watches, so a program's own cursor can look the same. */
export async function mayBeRouter(
  context: Context,
  topics: string,
  consumer: string,
): Promise<boolean> {
  const journal = journalOfRouter(consumer)
  if (journal === undefined || isOverSeveral(topics)) return false
  const record = await context.cursors.read(topics, consumer)
  return record?.hold === true && !hasNoPosition(record) && isJournal(context, journal)
}

/** Rejects if this is the keeper of a journal. A consumer would move it, and its option `hold` could release it. */
export async function refuseKeeper(
  context: Context,
  topics: string,
  consumer: string,
): Promise<void> {
  if (consumer === 'keeper' && (await isManaged(context, topics, consumer)))
    throw keeperInUse(topics)
}

async function isJournal(context: Context, topic: string): Promise<boolean> {
  if (isOverSeveral(topic) || !(await context.cursors.read(topic, 'keeper'))?.hold) return false
  const options = { match: checkQuery(journalMarks), limit: 1 }
  const marks = context.readFrom({ type: 'topic', topic }, async () => ({ type: 'start' }), options)
  return isJournalMark((await marks.toArray())[0])
}

async function isOfProjection(
  { cursors, store }: Context,
  topics: string,
  consumer: string,
): Promise<boolean> {
  const record = await cursors.read(topics, consumer)
  if (record === undefined || hasNoPosition(record) || hasHadWorkers(record)) return false
  for await (const [, value] of store.scan(reportsRange(store))) {
    const stored = decoded(() => decodeCursor(allTopics, value))
    const report = stored instanceof Error ? undefined : stored.report
    if (report !== undefined && holdOfProjection(report.name) === consumer) return true
  }
  return false
}
