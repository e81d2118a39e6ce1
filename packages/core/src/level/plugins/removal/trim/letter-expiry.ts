/**
 * Removes the dead letters at the start of a `TOPIC/dead-letters` that has no retention of its own. letter-expiry.sql
 * does the same. A letter's *original* is the event that failed, and `TOPIC` is its *source*. A letter is *open* until
 * it is retried, discarded or redacted, and then *finished*. The log marks a letter there with `isDefault`, unless a
 * consumer of several topics has named that topic.
 *
 * No letter goes before its original. Then a finished one goes at once. An open one has the hold of its consumer, and
 * goes only for the age of its original or for the limit of bytes.
 *
 * An event without `isDefault`, such as a letter of release 0.14, goes only if the retention of its topic says that it
 * follows the source, and only for its own age or for the limit of bytes. The same applies to the letter of another
 * topic. Every open letter has its hold.
 *
 * An imported letter has the id of another log in its origin. So any event that has arrived before it may be its original.
 */
import type { DeadLetterOrigin } from '../../../../contract/api/dead-letter-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Retention, TrimResult } from '../../../../contract/api/topic-api.js'
import { sourceOf } from '../../../../contract/arguments/letter-names.js'
import { followsSource, letterTopicOf } from '../../../../contract/consumer/letter-topic.js'
import { originMsOf, originOf } from '../../../../contract/format/dead-letter-origin.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { carriedMs } from '../../../../contract/format/time-tags.js'
import { isTooOld } from '../../../../contract/removal/age-bounds.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { ownerOf } from '../../consumer/dead-letters/letter-owners.js'
import { SameNameCursors } from '../../../cursor/same-name-cursors.js'
import type { Effect } from '../../../history/span-writer.js'
import type { TrimContext } from '../trim-context.js'
import { firstReplayHold } from '../trim-holds.js'
import { limitsOf } from './following-letters.js'
import { openLetterTest } from './lost-letters.js'
import { retentionOf } from './retention.js'
import type { RemovalContext } from './trim-queue.js'
import { trimTopic } from './trim.js'

const nanosecondsPerMs = 1_000_000n

export interface LetterBounds {
  /** Set for a trim by time. */
  readonly before?: bigint | undefined
  /** Set for a run of retention. */
  readonly time?: RetentionTime
  /** Bounded holds keep only the letters of events after this id. */
  readonly holdBoundId: bigint
  /** For a preview: the originals up to this id count as gone, and their topic as one with this retention. */
  readonly planned?: { readonly throughId: bigint; readonly retention?: Retention }
  /** For a preview: the letters count as following their topic. */
  readonly willFollow?: boolean
}

export interface LetterExpiry extends LetterBounds {
  readonly effect: Effect | undefined
  onTrim(topic: string, result: TrimResult): void
  /** Called for a topic whose first letter stays although its original is gone, so that it needs another visit. */
  onWaiting(topic: string): void
}

/** Removes the expired letters of a dead-letter topic, and then goes on with the dead letters of these letters. */
export async function expireLetters(
  context: RemovalContext,
  topic: string,
  expiry: LetterExpiry,
): Promise<void> {
  if ((await context.states.load(topic)).record === undefined) return
  const { throughId, isWaiting } = await findExpiredLetters(context, topic, expiry)
  if (isWaiting) expiry.onWaiting(topic)
  if (throughId > 0n) {
    // With `true`, the open letters among them count as lost for their consumers.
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
    if (origin?.topic !== source) continue
    if (await isHeld(cursors, origin, originalIdOf(event, origin) > context.holdBoundId()))
      return origin.consumer
  }
  return undefined
}

/** The id through which the events of a dead-letter topic may go. It changes nothing. */
export async function findExpiredLetters(
  context: TrimContext,
  topic: string,
  { before, time, holdBoundId, planned, willFollow }: LetterBounds,
): Promise<{ throughId: bigint; isWaiting: boolean }> {
  const { bytes, trimmed, record } = await context.states.load(topic)
  const cursors = new SameNameCursors(context)
  let [throughId, bytesLeft] = [0n, bytes - trimmed.bytes]
  let source: Source | undefined
  const isOld = (id: bigint, ms: number | undefined): boolean => {
    const at = ms === undefined ? id : BigInt(ms) * nanosecondsPerMs
    const ageMs = source!.limits.ageMs
    if (time === undefined) return before !== undefined && at < before
    return ageMs !== undefined && isTooOld({ id, time: at, ageMs }, time.boundsOfAge(ageMs))
  }
  try {
    const isOpen = await openLetterTest(context, topic)
    for await (const event of context.readUpToDamage(topic, undefined, 0n)) {
      const found = originOf(event)
      const origin = found && letterTopicOf(found.topic) === topic ? found : undefined
      // The letter names the source, because the name of its topic may have a hash in place of the end of that name.
      source ??= await describeSource(context, origin?.topic ?? sourceOf(topic), topic, planned)
      const isFollowed = willFollow === true || source.isFollowed
      if (record?.retention && !isFollowed) break
      const id = BigInt(origin?.id ?? 0)
      // The original's topic is gone, or was deleted and created again since.
      const isDeleted = source.createdId === undefined || id < source.createdId
      const originalId = origin && !isDeleted ? originalIdOf(event, origin) : event.id
      if (origin && source.firstId !== undefined && source.firstId <= originalId) break
      bytesLeft -= Math.max(event.payload.length, 1)
      const isBeyondBytes = time !== undefined && bytesLeft >= (source.limits.bytes ?? Infinity)
      // A deletion redacts its letters. Other letters without an original have come through an import.
      const goesWithSource =
        origin?.isDefault === true || (origin && isDeleted && isRedacted(event.attributes))
      // A trim of the source removes only letters.
      const mayGo = goesWithSource || (isFollowed && (origin ?? time) !== undefined)
      const isExpired =
        isBeyondBytes ||
        (goesWithSource && !isDeleted
          ? isOld(id, originMsOf(origin!))
          : isOld(event.id, carriedMs(event.attributes)))
      const isYoung = !isBeyondBytes && originalId > holdBoundId
      const goes =
        found && isOpen(event)
          ? isExpired && !(await isHeld(cursors, found, isYoung))
          : isExpired || goesWithSource
      if (!mayGo || !goes) return { throughId, isWaiting: true }
      throughId = event.id
    }
  } catch (error) {
    // Damaged letters may be open, so only a trim of their own topic removes them.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  return { throughId, isWaiting: false }
}

interface Source {
  readonly createdId: bigint | undefined
  /** The id of the first event that stays. */
  readonly firstId: bigint | undefined
  readonly limits: Retention
  readonly isFollowed: boolean
}

async function describeSource(
  context: TrimContext,
  name: string,
  letters: string,
  planned: LetterBounds['planned'],
): Promise<Source> {
  const { record } = await context.states.load(name)
  const isFollowed = followsSource(
    await retentionOf(context, letters),
    await retentionOf(context, name),
  )
  const limits = planned?.retention ?? (await limitsOf(context, name))
  const source = { createdId: record?.createdId, firstId: undefined, limits, isFollowed }
  for await (const { id } of context.readUpToDamage(name, undefined, planned?.throughId ?? 0n))
    return { ...source, firstId: id }
  return source
}

/** The latest id that the original can have, from which a bounded hold counts. A letter with a time of its own was imported. */
function originalIdOf(letter: LogEvent, origin: DeadLetterOrigin): bigint {
  return carriedMs(letter.attributes) === undefined ? BigInt(origin.id) : letter.id
}

/** Bounded holds keep only a letter that `isYoung`. */
async function isHeld(
  cursors: SameNameCursors,
  origin: DeadLetterOrigin,
  isYoung: boolean,
): Promise<boolean> {
  const owner = await ownerOf(cursors, origin)
  if (owner === undefined) return false
  const { hold, boundedHold } = (await cursors.one(owner, origin.consumer))!.record
  return hold || (boundedHold === true && isYoung)
}
