/**
 * Implements `EventLog.cursors`: lists the stored cursors with their lags, retries and waiting events. These counts
 * read events, so each kind has a `ReadBudget` for the whole list. A count that spends its budget ends early.
 */
import type { CursorDescription, CursorsOptions } from '../../../../contract/api/cursor-api.js'
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import { checkCursors } from '../../../../contract/arguments/cursors-options.js'
import {
  areAmong,
  checkCursorTopics,
  isOverSeveral,
  nameOfPrefix,
  topicsOfCursor,
} from '../../../../contract/arguments/cursor-topics.js'
import { prefixCovers } from '../../../../contract/arguments/letter-names.js'
import { dateOf } from '../../../../contract/clock.js'
import { onlyMarksPlace } from '../../../../contract/cursor/place-markers.js'
import { readCursor } from '../../../store/cursor-entries.js'
import { type KeyRange, compareBytes, within } from '../../../store/keyspace.js'
import { nameBytes } from '../../../../contract/arguments/names.js'
import { selects } from '../../../../contract/arguments/position.js'
import type { Store } from '../../../store/store.js'
import { SharedCounts } from '../../../cursor/count-after.js'
import { lagOf } from '../../../cursor/track.js'
import { trackOf } from '../../../cursor/track-of.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import {
  countBegunReplays,
  countDelayed,
  countPostponed,
  recount,
} from '../../../cursor/delayed-events.js'
import { hasHadWorkers } from '../../../cursor/held-queries.js'
import { areReleased } from '../../../cursor/letter-notes.js'
import { withoutCeded } from '../../../cursor/ceded-topics.js'
import { SameNameCursors, waitsToInherit } from '../../../cursor/same-name-cursors.js'
import { ReadBudget } from '../../../cursor/read-budget.js'
import { hasRedactions } from './redacted-sequences.js'
import { withSharedBlocks } from './shared-blocks.js'
import { type CountedCursor, type LiveWork, countWaiting } from './waiting-count.js'
import { countedEventsMax, listedLagStepsMax } from '../../../../contract/limits.js'

/** Options that only an embedded log has. */
export interface OwnCursorsOptions extends CursorsOptions {
  /**
   * Lists only cursors of topics whose names start with this. For servers, whose callers may not
   * see all topics.
   */
  prefix?: string | undefined
  /**
   * Lists a cursor over several topics only if each of its topics is among these. Without `topic`, it lists no
   * cursor of a single topic.
   */
  among?: readonly TopicSelector[] | undefined
  /** Lists only the cursors with this name, and spends no counts on the others. */
  consumer?: string | undefined
  /** Adds `isPlain: true` to the cursors that no worker has used. For the console of a server. */
  markPlain?: boolean | undefined
}

/** The dead letters of each consumer, by the name of its topics and its own, with a colon between them. */
export type FailedWork = ReadonlyMap<
  string,
  Required<Pick<CursorDescription, 'failed' | 'lastDeadLetter'>>
>

interface Workers {
  /** `name` is that of the consumer with its topics. */
  liveWorkOf(name: string): LiveWork | undefined
}

/** Cursors in the order of their topics and consumers. */
export async function listCursors(
  context: CursorContext,
  workers: Workers,
  failedWork: () => Promise<FailedWork>,
  { prefix = '', among, consumer, markPlain, ...options }: OwnCursorsOptions = {},
): Promise<CursorDescription[]> {
  const { topic, after, limit } = checkCursors(options)
  if (prefix !== '') nameBytes('topic', prefix)
  const { store } = context
  const { cursors } = store.keyspaces
  const singleTopic = topic === undefined || isOverSeveral(topic) ? undefined : topic
  const start = among ? nameOfPrefix('') : prefix
  const ranges: KeyRange[] = [
    topic === undefined ? cursors.rangeOf(start) : within(cursors.topicPrefix(topic)),
  ]
  if (singleTopic !== undefined && among?.length !== 0)
    ranges.push(cursors.rangeOf(nameOfPrefix('')))
  const afterKey = after && cursors.nameKey(after.topic, after.consumer)
  const found: CursorDescription[] = []
  const behind = new Map<CursorDescription, CountedCursor>()
  // Large events must not make a lag partial, so its count has no budget of bytes.
  const forLags: CursorContext = {
    sharedCounts: new SharedCounts(),
    ...context,
    store: withSharedBlocks(store),
  }
  const sameNameCursors = new SameNameCursors(context)
  const forRetries = new ReadBudget(context, listedLagStepsMax).context
  const forRecounts = new ReadBudget(context, countedEventsMax)
  for await (const [key, value] of scanAfter(store, ranges, afterKey)) {
    const { topic: of, name } = cursors.names(key)
    if (consumer !== undefined && name !== consumer) continue
    // Names of several topics start with '*', as those of single topics may.
    if (topic === undefined && prefix !== '' && isOverSeveral(of)) continue
    if (
      topic !== undefined &&
      of !== topic &&
      !(singleTopic && selects(topicsOfCursor(of), singleTopic))
    )
      continue
    // Reads from memory would keep timers and sockets waiting.
    await store.root.dueTurn?.()
    const topics = checkCursorTopics(of)
    if (among && of !== topic && !areAmong(topics.selector, among, prefixCovers)) continue
    const record = (await readCursor(store, key, value))?.record
    // These records stand for no cursor: a projection's report, and notes on dead letters whose cursor was deleted.
    if (record === undefined || record.report !== undefined || areReleased(name, record)) continue
    // This cursor has no position yet. It waits to take over the progress of cursors with its name and other topics.
    if (waitsToInherit(record)) continue
    // The topics that such a later cursor has taken over no longer count here. A track counts events in the others.
    const currentTopics = (await withoutCeded(sameNameCursors, name, { topics, record })) ?? topics
    const track = trackOf(forLags, currentTopics)
    // A record over several topics does not show which of its open events are gone, so a read corrects its counts.
    const counts = await recount(forRecounts, topics, name, record)
    const counted = counts?.record ?? record
    const delivered = await track.delivered(counted)
    const noted = delivered.retrying + (await countDelayed(forRetries, topics, name, record))
    const retrying = counts?.delayed ?? noted
    // `retrying` includes the jobs that were only postponed.
    const unfailed = delivered.postponed + (await countPostponed(forRetries, topics, name, record))
    const postponed = Math.min(unfailed, retrying)
    // A replay is a dead letter that went back to its consumer.
    const replays = await countBegunReplays(forRetries, topics, name, counted)
    const inFlight = Math.max(delivered.inFlight + replays, retrying)
    let isLagPartial: true | undefined
    const lag = await lagOf(track, counted, {
      topicsMax: countedEventsMax,
      onPartial: () => (isLagPartial = true),
    })
    found.push({
      topic: of,
      consumer: name,
      id: record.id,
      sequence: record.sequence,
      updatedAt: dateOf(record.updatedAt),
      hold: record.hold,
      ...(record.boundedHold && { boundedHold: true }),
      ...(markPlain &&
        !hasHadWorkers(record) &&
        !workers.liveWorkOf(`${of}:${name}`) && { isPlain: true }),
      ...(record.loss && { lost: record.loss.count, lastLostAt: dateOf(record.loss.at) }),
      acknowledgedAhead: track.acknowledgedAhead(record),
      ...(inFlight > 0 && { inFlight }),
      ...(retrying > 0 && { retrying }),
      ...(postponed > 0 && { postponed }),
      ...(record.paused && { paused: true }),
      lag,
      ...(isLagPartial && { isLagPartial }),
      waiting: 0,
    })
    if (lag > 0 || isLagPartial)
      behind.set(found.at(-1)!, { topics: currentTopics, consumer: name, record })
    if (found.length === limit) break
  }
  if (found.length === 0) return found
  await addWaiting(forLags, workers, behind)
  const failed = await failedWork()
  return found.map((cursor) => ({ ...cursor, ...failed.get(`${cursor.topic}:${cursor.consumer}`) }))
}

/**
 * Counts the waiting events. The cursors share one budget equally, and what one does not spend goes to the later ones.
 */
async function addWaiting(
  context: CursorContext,
  workers: Workers,
  cursors: ReadonlyMap<CursorDescription, CountedCursor>,
): Promise<void> {
  let [stepsLeft, cursorsLeft] = [listedLagStepsMax, cursors.size]
  const mayHaveRedactions = cursors.size < 2 || (await hasRedactions(context.store))
  for (const [listed, cursor] of cursors) {
    await context.store.root.dueTurn?.()
    const share = Math.min(Math.floor(stepsLeft / cursorsLeft--), countedEventsMax)
    const budget = new ReadBudget(context, Math.max(share, 0))
    const live = workers.liveWorkOf(`${listed.topic}:${listed.consumer}`)
    // Goethe keeps some cursors only to mark a position. No worker gets their events, so none of them waits.
    if (onlyMarksPlace(listed)) listed.waiting = 0
    else Object.assign(listed, await countWaiting(budget, { mayHaveRedactions, ...cursor }, live))
    stepsLeft -= budget.spent
  }
}

/** Yields the entries of separate ranges in the order of their keys, from behind the key `after` on. */
async function* scanAfter(
  store: Store,
  ranges: readonly KeyRange[],
  after: Uint8Array | undefined,
): AsyncGenerator<readonly [Uint8Array, Uint8Array]> {
  for (const { gte, ...end } of ranges.toSorted((a, b) => compareBytes(a.gte!, b.gte!))) {
    // An `after` that lies before the range excludes none of its cursors.
    const isInside = after !== undefined && compareBytes(after, gte!) >= 0
    yield* store.scan(isInside ? { gt: after, ...end } : { gte: gte!, ...end })
  }
}
