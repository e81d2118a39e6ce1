/**
 * Recognizes the stored cursors of journals and projections. They have nothing to do with a program's consumer of the same
 * name, so neither inherits from the other. managed-cursors.sql does the same.
 */
import { allTopics, isOverSeveral } from '../../contract/arguments/cursor-topics.js'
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

type Context = Pick<CursorContext, 'store' | 'cursors'>

/** `topics` is the name of the cursor's topics. */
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
  if (isOverSeveral(topics)) return false
  // The first worker of a journal has yet to create this cursor.
  if (journalConsumers.includes(consumer)) return hasKeeper(context, topics)
  if (journalKeepers.includes(consumer)) return isJournal(context, topics)
  const journal = journalOfRouter(consumer)
  if (journal === undefined || !(await context.cursors.read(topics, consumer))?.hold) return false
  return isJournal(context, journal)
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
  if (!(await hasKeeper(context, topic))) return false
  return (await context.cursors.read(topic, 'executor')) !== undefined
}

async function hasKeeper({ cursors }: Context, topic: string): Promise<boolean> {
  const keeper = await cursors.read(topic, 'keeper')
  return keeper?.hold === true && !hasNoPosition(keeper) && !hasHadWorkers(keeper)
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
