/**
 * Lets a consumer continue from the cursors that its name had with other topics; see `ConsumerOptions.inheritProgress`.
 * After a crash between the steps, the next start repeats them. A replayed dead letter may then count as failed again.
 *
 * The consumer with the new topics is the *heir*, and the earlier cursors are its *sources*. The heir waits until their
 * workers have stopped, stores what they have finished, takes their replayed dead letters, and deletes each source
 * whose topics it covers. The cursors of workflows and projections take no part. That includes a *router*, the consumer
 * that wakes the workflows which wait for events.
 */
import { type CursorTopics, areAmong } from '../../../../contract/arguments/cursor-topics.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import { type CheckedPosition, topicsArgument } from '../../../../contract/arguments/position.js'
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import { deleteCursor } from '../../../cursor/cursor-deletion.js'
import { placeCursor } from '../../../cursor/cursor-placement.js'
import { HashedQuery } from '../../../../contract/cursor/hashed-query.js'
import { type TopicLetters, withdrawLetters } from '../../../cursor/letter-notes.js'
import { routerInUse } from '../../../../contract/cursor/managed-cursors.js'
import { isManaged, mayBeRouter, refuseKeeper } from '../../../cursor/managed-records.js'
import {
  type SameNameCursor,
  SameNameCursors,
  hasNoPosition,
  waitsToInherit,
} from '../../../cursor/same-name-cursors.js'
import { QueryStarts } from '../../../../contract/cursor/query-starts.js'
import { isGoetheError } from '../../../../contract/errors.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import {
  type FinishedEvents,
  type FinishedRange,
  type InheritedWork,
  inheritedAfter,
  nothingInherited,
} from '../../../../contract/format/inherited-work.js'
import {
  narrowerHeirWarning,
  oldHoldWarning,
  startedTooLateWarning,
  waitsForWorkersWarning,
} from '../../../../contract/consumer/consumer-warnings.js'
import { queriesWithBegunJobs, unwantedBegunJobs } from './begun-jobs.js'
import type { InheritanceLock } from './inheritance-lock.js'
import { InterruptedEvents } from '../queries/interrupted-events.js'
import { hasInherited } from '../../../cursor/ceded-topics.js'
import { strongestHold } from '../../../../contract/cursor/hold-option.js'
import { giveBackAgain } from '../dead-letters/replay-dead-letters.js'

/** A consumer that is about to take over its cursor. */
export interface Heir {
  readonly topics: CursorTopics
  readonly consumer: string
  readonly from: CheckedPosition
  /** True if one of its instances has `inheritProgress: true`. It then inherits even if it has a position. */
  readonly asks: boolean
  /** True if one of its instances has `inheritProgress: false`. */
  readonly declines: boolean
  /** True if one of its instances has `hold: true`. */
  readonly holds: boolean
  /** The `match` of each instance. */
  readonly queries: readonly (CheckedQuery | undefined)[]
  warn(message: string): void
  isOver(): boolean
  /** Tells that the consumer goes on with its cursor. From then on, other heirs wait for its workers. */
  claim(): void
}

/** The workers that run in this log. `topics` is the name of their topics. */
export interface RunningWorkers {
  /** Whether workers have claimed the consumer's cursor, or are storing their last acknowledgements. */
  areActive(topics: string, consumer: string): boolean
  /** Resolves when any group has ended. */
  nextEnd(): Promise<void>
  readonly inheritanceLock: InheritanceLock
}

/** Inherits if the consumer should. Ends with its cursor claimed. */
export async function inheritProgress(
  context: CursorContext,
  workers: RunningWorkers,
  heir: Heir,
): Promise<void> {
  // The *keeper* is a cursor of a workflow journal. A consumer would move it, and could release its hold.
  await refuseKeeper(context, heir.topics.name, heir.consumer)
  await inheritAndClaim(context, workers, heir)
  if (heir.holds && !heir.isOver() && (await hasOldHold(context, workers, heir)))
    heir.warn(oldHoldWarning(heir.consumer, heir.topics.name))
}

/** Whether the name holds some of these events under other topics, where no worker will release them. */
async function hasOldHold(
  context: CursorContext,
  workers: RunningWorkers,
  { topics, consumer }: Heir,
): Promise<boolean> {
  try {
    const names = await new SameNameCursors(context).holding(topics.selector, consumer)
    for (const name of names) {
      const isLeft = name !== topics.name && !workers.areActive(name, consumer)
      if (!isLeft || (await isManaged(context, name, consumer))) continue
      if (!(await mayBeRouter(context, name, consumer))) return true
    }
    return false
  } catch (error) {
    // Damage in another cursor must not stop this consumer.
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return false
    throw error
  }
}

async function inheritAndClaim(
  context: CursorContext,
  workers: RunningWorkers,
  heir: Heir,
): Promise<void> {
  const { topics, consumer } = heir
  while (!heir.isOver()) {
    const read = await workers.inheritanceLock.readWhenFree(consumer, () =>
      checkedSourcesOf(context, heir),
    )
    if (!read.isCurrent()) continue
    const sources = read.found
    if (sources.length === 0) return heir.claim()
    const isBusy = (): boolean =>
      sources.some((one) => workers.areActive(one.topics.name, consumer))
    if (context.cursors.importEnd !== undefined) await context.cursors.importEnd
    else if (isBusy()) await keepEnd(context, heir, sources)
    else {
      heir.claim()
      return workers.inheritanceLock.run(consumer, () => inherit(context, heir, sources))
    }
    while (isBusy() && !heir.isOver()) {
      heir.warn(waitsForWorkersWarning(consumer, topics.name))
      await workers.nextEnd()
    }
  }
}

/**
 * Stores where `from: 'end'` is before the heir waits, because its added topics get events during a rolling update.
 * The log may restart meanwhile, as when an earlier worker owns a shared directory.
 */
async function keepEnd(
  context: CursorContext,
  heir: Heir,
  sources: readonly SameNameCursor[],
): Promise<void> {
  const added = heir.from.type === 'end' ? await addedTopicsOf(context, heir, sources) : undefined
  if (added === undefined) return
  const inherited = { ...nothingInherited, finished: [added] }
  const own = { topic: heir.topics.name, consumer: heir.consumer }
  await context.cursors.changeAll([own], (records) =>
    records.map((one) =>
      hasNoPosition(one) && !waitsToInherit(one) ? { ...one, inherited } : one,
    ),
  )
}

/** The events before `from` in the topics that no source reads. Undefined if the heir has no such topics. */
async function addedTopicsOf(
  context: CursorContext,
  { topics, consumer, from }: Heir,
  sources: readonly SameNameCursor[],
): Promise<FinishedEvents | undefined> {
  const earlierTopics = sources.flatMap((source) => selectorsOf(source.topics))
  if (areAmong(topics.selector, earlierTopics)) return undefined
  const own = from.type === 'end' ? await context.cursors.read(topics.name, consumer) : undefined
  const kept = own && waitsToInherit(own) ? own.inherited?.finished[0]?.ranges : undefined
  const ranges = kept ?? [{ from: 0n, toId: (await context.placeBefore(topics.selector, from)).id }]
  return { topics: topics.name, except: sources.map((source) => source.topics.name), ranges }
}

/** To inherit from a router would skip jobs, and to pass over the program's own cursor would repeat them. */
async function checkedSourcesOf(context: CursorContext, heir: Heir): Promise<SameNameCursor[]> {
  const sources = await sourcesOf(context, heir)
  for (const { topics } of heir.asks ? [] : sources)
    if (await mayBeRouter(context, topics.name, heir.consumer))
      throw routerInUse(topics.name, heir.consumer)
  return sources
}

async function sourcesOf(context: CursorContext, heir: Heir): Promise<SameNameCursor[]> {
  const { topics, consumer, asks } = heir
  const stored = await context.cursors.read(topics.name, consumer)
  // Most consumers have never changed, and need no search.
  if (!asks && stored && !hasNoPosition(stored) && stored.inherited === undefined) return []
  const all = await relatedCursors(context, heir).catch((error: unknown) => {
    // Damage in another cursor must not stop a consumer that does not need it.
    if (asks || !isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    return []
  })
  const own = all.find((one) => one.topics.name === topics.name)
  const others = all.filter((one) => one !== own)
  // `hasInherited(a, b)` means that a has inherited from b, and that nobody has used b since.
  if (own !== undefined && asks) return laterSources(heir, own, others)
  // After a rollback, the earlier cursor has stayed, or is gone. A crash may have kept an heir from deleting its source.
  if (own !== undefined) {
    const isLeftOver = (other: SameNameCursor): boolean =>
      hasInherited(own, other) && covers(own.topics, other)
    return others.filter((other) => hasInherited(other, own) || isLeftOver(other))
  }
  const returns = others.some((other) => hasSource(other, topics))
  return asks || !heir.declines || returns ? others : []
}

/** The cursors of the heir's name that share a topic with it. Those of a journal or a projection are related to none. */
async function relatedCursors(
  context: CursorContext,
  { topics, consumer, asks }: Heir,
): Promise<SameNameCursor[]> {
  if (await isManaged(context, topics.name, consumer)) return []
  // A router never asks to inherit.
  if (!asks && (await mayBeRouter(context, topics.name, consumer))) return []
  const related: SameNameCursor[] = []
  for (const one of await new SameNameCursors(context).all(topics.selector, consumer))
    if (!(await isManaged(context, one.topics.name, consumer))) related.push(one)
  return related
}

/** The sources of a consumer that already has a position. */
function laterSources(
  heir: Heir,
  own: SameNameCursor,
  others: readonly SameNameCursor[],
): SameNameCursor[] {
  // Nothing tells which events it has handled, and which ones `from` has skipped. Only the other cursor knows its backlog.
  const isPassed = (other: SameNameCursor): boolean =>
    heir.from.type !== 'start' &&
    other.record.id < own.record.id &&
    !hasSource(own, other.topics) &&
    !hasSource(other, own.topics)
  if (others.some(isPassed)) heir.warn(startedTooLateWarning(heir.consumer, own.topics.name))
  return others.filter(
    (other) => !isPassed(other) && (covers(own.topics, other) || !hasInherited(own, other)),
  )
}

function hasSource({ record }: SameNameCursor, { name }: CursorTopics): boolean {
  return record.inherited?.sources.some(({ topics }) => topics === name) === true
}

async function inherit(
  context: CursorContext,
  heir: Heir,
  found: readonly SameNameCursor[],
): Promise<void> {
  const { consumer } = heir
  const withdrawn: TopicLetters[] = []
  const sources: SameNameCursor[] = []
  let isStored = false
  try {
    for (const { topics } of found) {
      // This takes back the replayed dead letters that the source has not handled. They are handed out again below.
      withdrawn.push(...(await withdrawLetters(context, topics.name, consumer)))
      const record = await context.cursors.read(topics.name, consumer)
      if (record !== undefined) sources.push({ topics, record })
    }
    await markStaying(context, heir, sources)
    isStored = sources.length > 0 && (await storeInheritance(context, heir, sources))
  } finally {
    for (const letters of withdrawn) await giveBackAgain(context, letters)
  }
  if (isStored && sources.some((source) => isNarrower(heir, source)))
    heir.warn(narrowerHeirWarning(consumer, heir.topics.name))
  // A cursor with further topics stays, because it alone knows their progress.
  for (const source of isStored ? sources : [])
    if (covers(heir.topics, source)) await deleteCursor(context, source.topics.name, consumer)
}

/** Whether the heir may pass over events that the source has wanted. */
function isNarrower(heir: Heir, { record }: SameNameCursor): boolean {
  const own = heir.queries.map((query) => HashedQuery.of(query))
  const stored = record.queries ?? [{ text: '', waitMs: 0 }]
  const earlier = new InterruptedEvents().restore(new QueryStarts().restore(stored))
  return earlier.some(({ text }) => !new HashedQuery(text).isWithin(own))
}

/** A worker that returns to a marked cursor looks for the heir, and so does not repeat its work. */
async function markStaying(
  { cursors }: CursorContext,
  { topics, consumer }: Heir,
  sources: readonly SameNameCursor[],
): Promise<void> {
  const staying = sources.filter((one) => !covers(topics, one) && !one.record.inherited)
  if (staying.length === 0) return
  await cursors.changeAll(
    staying.map((one) => ({ topic: one.topics.name, consumer })),
    (records) =>
      records.map((one) => (hasNoPosition(one) ? one : { ...one, inherited: nothingInherited })),
  )
}

/** Resolves with false if the group has ended. Another one may own the cursor by then. */
async function storeInheritance(
  context: CursorContext,
  heir: Heir,
  sources: readonly SameNameCursor[],
): Promise<boolean> {
  const { topics, consumer, isOver } = heir
  const names = sources.map((source) => source.topics.name)
  const finished = sources.flatMap(finishedOf)
  const starts = sources.map(({ record }) => record.id)
  const added = await addedTopicsOf(context, heir, sources)
  if (added !== undefined) starts.push(added.ranges[0]!.toId)
  const lowest = starts.reduce((one, other) => (one < other ? one : other))
  const start: CheckedPosition = lowest === 0n ? { type: 'start' } : { type: 'id', id: lowest + 1n }
  const narrowed = sources.filter((source) => isNarrower(heir, source))
  const begun = await Promise.all(narrowed.map((one) => unwantedBegunJobs(context, one, heir)))
  let isStored = false
  await placeCursor(context, topics, consumer, start, (before, place): CursorRecord => {
    isStored = !isOver()
    if (!isStored) return before
    const isNew = hasNoPosition(before)
    const placed = isNew ? { ...before, ...place } : before
    const earlier = (isNew ? undefined : before.inherited) ?? nothingInherited
    const inherited: InheritedWork = {
      sources: [
        ...earlier.sources.filter((source) => !names.includes(source.topics)),
        ...sources.map((one) => ({ topics: one.topics.name, session: one.record.session })),
      ],
      finished: [...earlier.finished, ...finished, ...(isNew && added ? [added] : [])],
    }
    return {
      ...placed,
      updatedAt: context.clock.now(),
      ...strongestHold([before, ...sources.map(({ record }) => record)]),
      paused: before.paused ?? sources.find(({ record }) => record.paused)?.record.paused,
      inherited: inheritedAfter(inherited, placed.id),
      queries: queriesWithBegunJobs(placed, begun.flat()),
    }
  })
  return isStored
}

/** The events that a cursor has finished, with those that it has inherited itself. */
function finishedOf({ topics, record }: SameNameCursor): FinishedEvents[] {
  const ranges: FinishedRange[] = [{ from: 0n, toId: record.id }]
  for (const { from, toId } of record.acknowledged) ranges.push({ from: BigInt(from), toId })
  let after = record.id
  for (const { to, attempts } of record.ahead?.spans ?? []) {
    // `ahead` has the events of several topics beyond the position, in spans of ids. A finished span has no attempts.
    if (attempts === undefined) ranges.push({ from: after + 1n, toId: to })
    after = to
  }
  return [{ topics: topics.name, except: [], ranges }, ...(record.inherited?.finished ?? [])]
}

function covers(topics: CursorTopics, source: SameNameCursor): boolean {
  return areAmong(source.topics.selector, selectorsOf(topics))
}

function selectorsOf({ selector }: CursorTopics): TopicSelector[] {
  return [topicsArgument(selector)].flat()
}
