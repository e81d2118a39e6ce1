/**
 * Removes the dead letters at the start of a `TOPIC/dead-letters` that has no retention of its own. letter-expiry.sql does the same.
 *
 * No letter goes before its original. Then a finished one goes at once. An open one has the hold of its consumer, and
 * goes only for the age of its original or for the limit of bytes. A letter from before the upgrade from release 0.14
 * goes no sooner than it did there: only for its own age, or for the limit of bytes.
 */
import type { DeadLetterOrigin } from '../../../contract/api/dead-letter-api.js'
import type { Retention, TrimResult } from '../../../contract/api/topic-api.js'
import { isLetterTopic, sourceOf } from '../../../contract/arguments/letter-names.js'
import { letterTopicOf } from '../../../contract/consumer/letter-topic.js'
import { originMsOf, originOf } from '../../../contract/format/dead-letter-origin.js'
import { isRedacted } from '../../../contract/format/redaction-mark.js'
import { isGoetheError } from '../../../contract/errors.js'
import { futureTimeMsMax } from '../../../contract/limits.js'
import { isTooOld } from '../../../contract/removal/age-bounds.js'
import type { RetentionTime } from '../../../contract/removal/retention-time.js'
import { ownerOf } from '../../consumer/dead-letters/letter-owners.js'
import { SameNameCursors } from '../../cursor/same-name-cursors.js'
import type { Effect } from '../../history/span-writer.js'
import type { TrimContext } from '../trim-context.js'
import { firstReplayHold } from '../trim-holds.js'
import { openLetterTest } from './lost-letters.js'
import { retentionOf } from './retention.js'
import type { RemovalContext } from './trim-queue.js'
import { trimTopic } from './trim.js'

const nanosecondsPerMs = 1_000_000n

export interface LetterExpiry {
  /** Set for a trim by time. */
  readonly before?: bigint | undefined
  /** Set for a run of retention. */
  readonly time?: RetentionTime
  /** Bounded holds keep only the letters of events after this id. */
  readonly holdBoundId: bigint
  readonly effect: Effect | undefined
  onTrim(topic: string, result: TrimResult): void
  /** Called for a topic whose first letter stays although its original is gone, so that it needs another visit. */
  onWaiting(topic: string): void
}

/** It goes on with the dead letters of these letters. */
export async function expireLetters(
  context: RemovalContext,
  topic: string,
  expiry: LetterExpiry,
): Promise<void> {
  const { record } = await context.states.load(topic)
  if (record === undefined || record.retention !== null) return
  const { throughId, isWaiting } = await findExpired(context, topic, expiry)
  if (isWaiting) expiry.onWaiting(topic)
  if (throughId > 0n) {
    const result = await trimTopic(context, topic, throughId, expiry.effect, true)
    if (result.count > 0) expiry.onTrim(topic, result)
    if (result.heldBy !== undefined) expiry.onWaiting(topic)
  }
  await expireLetters(context, letterTopicOf(topic), expiry)
}

/** A consumer that has yet to handle a retried dead letter of a topic, or that holds an open one. */
export async function letterHolderOf(
  context: TrimContext,
  source: string,
): Promise<string | undefined> {
  const topic = letterTopicOf(source)
  if ((await context.states.load(topic)).record === undefined) return undefined
  const replay = await firstReplayHold(context, topic)
  if (replay !== undefined) return replay.consumer
  const [isOpen, cursors] = [await openLetterTest(context, topic), new SameNameCursors(context)]
  for await (const event of context.readUpToDamage(topic, undefined, 0n)) {
    const origin = isOpen(event) ? originOf(event) : undefined
    if (origin?.topic === source && (await isHeld(cursors, origin, context.holdBoundId())))
      return origin.consumer
  }
  return undefined
}

async function findExpired(
  context: TrimContext,
  topic: string,
  { before, time, holdBoundId }: LetterExpiry,
): Promise<{ throughId: bigint; isWaiting: boolean }> {
  const { states } = context
  const { bytes, trimmed } = await states.load(topic)
  const cursors = new SameNameCursors(context)
  const upgradedAt = context.upgradedAt()
  const lastEarlierId = upgradedAt && upgradedAt + BigInt(futureTimeMsMax) * nanosecondsPerMs
  let [throughId, bytesLeft] = [0n, bytes - trimmed.bytes]
  let limits: Retention | undefined
  const isOld = (id: bigint, at: bigint): boolean => {
    const ageMs = limits?.ageMs
    if (time === undefined) return before !== undefined && at < before
    return ageMs !== undefined && isTooOld({ id, time: at, ageMs }, time.boundsOfAge(ageMs))
  }
  try {
    const isOpen = await openLetterTest(context, topic)
    for await (const event of context.readUpToDamage(topic, undefined, 0n)) {
      // Release 0.14 has let programs keep other events under that name.
      const origin = originOf(event)
      if (origin === undefined || letterTopicOf(origin.topic) !== topic) break
      const [id, source] = [BigInt(origin.id), await states.load(origin.topic)]
      const isDeleted = source.record === undefined || id < source.record.createdId
      if (!isDeleted && id > source.trimmed.id) break
      limits ??= time ? await limitsOf(context, origin.topic) : {}
      bytesLeft -= Math.max(event.payload.length, 1)
      const isBeyondBytes = bytesLeft >= (limits.bytes ?? Infinity)
      const isEarlier = event.id <= lastEarlierId && !(isDeleted && isRedacted(event.attributes))
      const ms = originMsOf(origin)
      const isExpired =
        isBeyondBytes ||
        (isEarlier
          ? isOld(event.id, event.id)
          : isOld(id, ms === undefined ? id : BigInt(ms) * nanosecondsPerMs))
      const goes = isOpen(event)
        ? isExpired && !(await isHeld(cursors, origin, isBeyondBytes ? id : holdBoundId))
        : isExpired || !isEarlier
      if (!goes) return { throughId, isWaiting: true }
      throughId = event.id
    }
  } catch (error) {
    // Damaged letters may be open, so only a trim of their own topic removes them.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  return { throughId, isWaiting: false }
}

/** The retention of a topic, or else that of the topic of which it is a part. */
async function limitsOf(context: TrimContext, topic: string): Promise<Retention> {
  const own = await retentionOf(context, topic)
  return own ?? (isLetterTopic(topic) ? await limitsOf(context, sourceOf(topic)) : {})
}

async function isHeld(
  cursors: SameNameCursors,
  origin: DeadLetterOrigin,
  boundId: bigint,
): Promise<boolean> {
  const owner = await ownerOf(cursors, origin)
  if (owner === undefined) return false
  const { hold, boundedHold } = (await cursors.one(owner, origin.consumer))!.record
  return hold || (boundedHold === true && BigInt(origin.id) > boundId)
}
