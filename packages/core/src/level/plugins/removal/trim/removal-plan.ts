/**
 * Finds where a trim or a retention would end, for a preview, and changes nothing. In a plan, `dueId` is the end that
 * the limits ask for, and `throughId` is the end that holds and idempotency keys allow.
 */
import type { Retention } from '../../../../contract/api/topic-api.js'
import { nearestTime } from '../../../../contract/arguments/time-range.js'
import { nanosecondsPerMs } from '../../../../contract/clock.js'
import { letterTopicOf } from '../../../../contract/consumer/letter-topic.js'
import { boundedHoldMs } from '../../../../contract/limits.js'
import type { RemovalPlan } from '../../../../contract/removal/removal-preview.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import {
  aheadNsMax,
  higher,
  lower,
  placeOf,
  placeOfTime,
} from '../../../../contract/time/places.js'
import { isInOrder } from '../../../../contract/time/time-trims.js'
import { readTimeIndexEntry } from '../../../read/time-index.js'
import type { TopicState } from '../../../state/topic-state.js'
import { redactionsPrefix } from '../../../store/erasure-records.js'
import { within } from '../../../store/keyspace.js'
import { blockAt } from '../../../store/stored-entry.js'
import type { TrimContext } from '../trim-context.js'
import { wouldFollow } from './following-letters.js'
import { type LetterBounds, findExpiredLetters } from './letter-expiry.js'
import { type ByteSearch, beyondRetention, keptBounds } from './retention-bounds.js'
import { allowedEnd } from './trim.js'

/** `before` is the time of a trim by time. */
export async function planOfTrim(
  context: TrimContext,
  topic: string,
  wantedId: bigint,
  before: bigint | undefined,
): Promise<RemovalPlan> {
  const dueId = lower(wantedId, context.lastId())
  // Bounded holds keep only the events after this id.
  const holdBoundId = context.holdBoundId()
  const { endId: throughId, heldBy } = await allowedEnd(context, topic, dueId, holdBoundId)
  const letters = { before, holdBoundId, planned: { throughId } }
  const rest = await restOfPlan(context, topic, letters)
  return { throughId, dueId, heldBy, before, ...rest }
}

export async function planOfRetention(
  context: TrimContext,
  time: RetentionTime,
  topic: string,
  retention: Retention,
): Promise<RemovalPlan> {
  if (await wouldFollow(context, topic, retention))
    return planOfFollowing(context, time, topic, retention)
  const { ageMs } = retention
  let start = await nearEndOfBytes(context, await context.states.load(topic), retention)
  const search = () =>
    context.rewrites.search(async (turn) =>
      beyondRetention(context, await context.states.load(topic), retention, time, turn, start),
    )
  let beyond = await search()
  while ((start = beyond.unfinished) !== undefined) beyond = await search()
  let wantedId = beyond.throughId ?? 0n
  let [dueId, before] = [wantedId, undefined as bigint | undefined]
  if (ageMs !== undefined) {
    // The next runs go on with the late events behind this run's end.
    const { late } = time.boundsOfAge(ageMs)
    if (late) wantedId = await lastOldAfter(context, topic, wantedId, late.time + 1n, late.lastId)
    before = nearestTime(time.now() + BigInt(time.aheadMs - ageMs) * nanosecondsPerMs + 1n)
    // No time is further ahead of its id than `aheadNsMax`, so the events up to here need no look.
    const oldId = higher(wantedId, before - aheadNsMax)
    dueId = await lastOldAfter(context, topic, oldId, before, context.lastId())
  }
  const kept = keptBounds(time, beyond.byBytes)
  const { endId, heldBy } = await allowedEnd(context, topic, wantedId, kept.holdBoundId, kept)
  const planned = { throughId: endId, retention }
  const letters = { time, holdBoundId: time.idOfAge(boundedHoldMs), planned }
  return { throughId: endId, dueId, heldBy, before, ...(await restOfPlan(context, topic, letters)) }
}

/** For dead letters that get the limits of their topic. */
async function planOfFollowing(
  context: TrimContext,
  time: RetentionTime,
  topic: string,
  retention: Retention,
): Promise<RemovalPlan> {
  const bounds = { time, holdBoundId: time.idOfAge(boundedHoldMs) }
  const { throughId: dueId } = await findExpiredLetters(context, topic, {
    ...bounds,
    willFollow: true,
  })
  const { endId: throughId, heldBy } = await allowedEnd(context, topic, dueId, bounds.holdBoundId)
  const rest = await restOfPlan(context, topic, { ...bounds, planned: { throughId, retention } })
  return { throughId, dueId, heldBy, before: undefined, ...rest }
}

async function restOfPlan(
  context: TrimContext,
  source: string,
  bounds: LetterBounds,
): Promise<Pick<RemovalPlan, 'isInOrder' | 'lastLetterId'>> {
  const topic = letterTopicOf(source)
  const { throughId } = await findExpiredLetters(context, topic, bounds)
  const allowed = throughId && (await allowedEnd(context, topic, throughId, context.holdBoundId()))
  return {
    isInOrder: await isInOrder(context.lists, source),
    lastLetterId: allowed ? allowed.endId : 0n,
  }
}

/** The last one of the events that follow `afterId` and are all before a time, or else `afterId`. */
async function lastOldAfter(
  context: TrimContext,
  topic: string,
  afterId: bigint,
  before: bigint,
  lastId: bigint,
): Promise<bigint> {
  const firstYoung = placeOfTime(before)
  let oldId = afterId
  for await (const event of context.readUpToDamage(topic, undefined, afterId)) {
    if (event.id > lastId || placeOf(event) >= firstYoung) break
    oldId = event.id
  }
  return oldId
}

/**
 * Lets the search for the limit of bytes begin near its end, so that it does not read all events that go. The time index has
 * the sizes from before any redaction, so it cannot help in a topic with one.
 */
async function nearEndOfBytes(
  { store, scans }: TrimContext,
  state: TopicState,
  { bytes }: Retention,
): Promise<ByteSearch | undefined> {
  const { topic, record, trimmed } = state
  if (bytes === undefined || record === undefined) return undefined
  if ((await scans.keys(within(redactionsPrefix(store, topic)), 1)).length > 0) return undefined
  const bytesToGo = state.bytes - bytes
  let passed: { lastId: bigint; bytes: number } | undefined
  for await (const [key, value] of store.scan(within(state.timeIndexPrefix))) {
    const entry = readTimeIndexEntry(topic, key, value)
    if (entry.bytes >= bytesToGo) break
    passed = entry
  }
  if (passed === undefined || passed.lastId <= trimmed.id) return undefined
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(passed.lastId) }
  for await (const [key, value] of store.scan(range, { limit: 1 })) {
    const block = blockAt(topic, key, value)
    // The search cannot begin within a block that goes as a whole.
    if (block instanceof Error || (!block.isMerged && block.lastId > passed.lastId)) break
    return { record, through: passed.lastId, excess: bytesToGo - passed.bytes }
  }
  return undefined
}
