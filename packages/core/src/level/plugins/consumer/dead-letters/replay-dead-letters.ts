/**
 * Gives dead letters back to the consumers that gave them up, as `EventLog.replayDeadLetters` does.
 *
 * Only that consumer gets the event again. Appended to its topic once more, it would be a second
 * event for everybody else who reads the topic. A cursor in the dead-letter topic notes which dead
 * letters went back, in the same atomic write, so that none goes back twice.
 *
 * That cursor is named `replayConsumer`. To *settle* a letter is to retry or to discard it. A letter's *owner* is the
 * cursor that gave it up, or after a change of topics the one that has *inherited* the progress under that name. A
 * server passes `within`, the topics whose consumers its caller may change.
 */
import type { DeadLetterAction, ReplayResult } from '../../../../contract/api/dead-letter-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import { areAmong, checkCursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import { prefixCovers } from '../../../../contract/arguments/letter-names.js'
import {
  type OwnReplayOptions,
  checkDiscard,
  checkReplay,
  checkSettle,
  replayConsumer,
} from '../../../../contract/arguments/dead-letter-options.js'
import {
  forbiddenLetterError,
  noConsumerReason,
  noWorkerReason,
  otherTopicsReason,
  refusedRetryError,
} from '../../../../contract/arguments/dead-letter-refusals.js'
import type { CheckedPosition } from '../../../../contract/arguments/position.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import type { GivenLetter } from '../../../cursor/cursor-news.js'
import type { LetterReference, TopicLetters } from '../../../cursor/letter-notes.js'
import { SameNameCursors, hasNoPosition } from '../../../cursor/same-name-cursors.js'
import { GoetheError } from '../../../../contract/errors.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { originOf, topicsOf } from '../../../../contract/format/dead-letter-origin.js'
import { nothingInherited } from '../../../../contract/format/inherited-work.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { SequenceRanges } from '../../../../contract/format/sequence-ranges.js'
import { replaysMax } from '../../../../contract/limits.js'
import { eventsWithIds } from '../../../../contract/read/events-with-ids.js'
import { ownerOf } from './letter-owners.js'
import { ReplayProgress } from '../progress/replay-progress.js'

interface RunningQueries {
  /** True if the consumer has workers, and none of its queries matches the event. */
  rejects(topics: string, consumer: string, event: LogEvent): boolean
  /** True if the consumer has no workers, while workers with its name and other topics read this topic. */
  isReplaced(topics: string, consumer: string, topic: string): boolean
}

export async function replayDeadLetters(
  context: CursorContext,
  queries: RunningQueries,
  topic: string,
  options: OwnReplayOptions = {},
): Promise<ReplayResult> {
  const { match, limit } = checkReplay(topic, options)
  const { signal } = options
  const begin = async (): Promise<CheckedPosition> => {
    const id = (await context.cursors.read(topic, replayConsumer))?.id ?? 0n
    return { type: 'id', id: id + 1n }
  }
  const result: ReplayResult = { count: 0, unknown: 0 }
  const reader = context.readFrom({ type: 'topic', topic }, begin, { match, signal })
  for await (const events of reader.batches()) {
    const letters = await lettersOf(context, queries, events, match !== undefined)
    const allowed = letters.filter((letter) => isWithin(letter, options.within))
    result.unknown += events.length - allowed.length
    const wanted = allowed.filter(({ consumer }) => {
      return options.consumer === undefined || options.consumer === consumer.consumer
    })
    const { count, refusals } = await giveBack(context, topic, wanted, limit - result.count)
    result.count += count
    for (const reason of refusals) (result.refused ??= { count: 0, reason }).count++
    if (result.count === limit) break
  }
  return result
}

/** Resolves with 1 if this call has settled the dead letter, and otherwise with 0. */
export async function settleDeadLetter(
  context: CursorContext,
  queries: RunningQueries,
  topic: string,
  id: bigint,
  action: DeadLetterAction,
  within: OwnReplayOptions['within'],
): Promise<number> {
  checkSettle(topic, id, action)
  const event = await context.readOne(topic, id)
  const letters = await lettersOf(context, queries, event?.id === id ? [event] : [], true)
  if (letters.some((letter) => !isWithin(letter, within))) throw forbiddenLetterError()
  const { count, refusals } = await giveBack(context, topic, letters, 1, action)
  if (refusals[0] !== undefined) throw refusedRetryError(topic, refusals[0])
  return count
}

export async function discardDeadLetters(
  context: CursorContext,
  queries: RunningQueries,
  topic: string,
  ids: readonly bigint[],
  within: OwnReplayOptions['within'],
): Promise<number> {
  checkDiscard(topic, ids)
  const events = await eventsWithIds(ids, (id) =>
    context.readFrom({ type: 'topic', topic }, async () => ({ type: 'id', id }), {}),
  )
  const letters = await lettersOf(context, queries, events, true)
  const allowed = letters.filter((letter) => isWithin(letter, within))
  const { count } = await giveBack(context, topic, allowed, Infinity, 'discard')
  if (allowed.length < letters.length) throw forbiddenLetterError()
  return count
}

/**
 * Gives replayed dead letters, which an inheritance has withdrawn from their cursors, to the cursors that own them now.
 */
export async function giveBackAgain(
  context: CursorContext,
  { topic, letters }: TopicLetters,
): Promise<void> {
  const sameNameCursors = new SameNameCursors(context)
  const owned: DeadLetter[] = []
  for (const letter of letters)
    owned.push(await withOwner(sameNameCursors, letter, letter.sequence - 1))
  await giveBack(context, topic, owned, Infinity)
}

/** A consumer by its cursor. */
interface ConsumerName {
  readonly topic: string
  readonly consumer: string
}

interface DeadLetter extends GivenLetter, LetterReference {
  /** The cursor that owns it, or else the deleted one that gave it up. */
  readonly consumer: ConsumerName
  /** Why none of the running workers would get it, if that is so. */
  unwanted?: string | undefined
}

/** The dead letters among some events of a topic. `areSelected` is true if the events may not be consecutive. */
async function lettersOf(
  context: CursorContext,
  queries: RunningQueries,
  events: readonly LogEvent[],
  areSelected: boolean,
): Promise<DeadLetter[]> {
  const sameNameCursors = new SameNameCursors(context)
  const letters: DeadLetter[] = []
  /** The last dead letter of each name, because cursors with the same name may take each other's. */
  const before = new Map<string, number>()
  const replaced = new Map<string, boolean>()
  for (const event of events) {
    const origin = originOf(event)
    if (origin === undefined) continue
    const { id, sequence } = event
    const { consumer } = origin
    const after = areSelected ? sequence - 1 : (before.get(consumer) ?? events[0]!.sequence - 1)
    before.set(consumer, sequence)
    const letter = await withOwner(sameNameCursors, { id, sequence, origin }, after)
    const owner = letter.consumer.topic
    const key = `${nameOf(letter.consumer)}:${origin.topic}`
    if (!replaced.has(key)) replaced.set(key, queries.isReplaced(owner, consumer, origin.topic))
    if (replaced.get(key)) letter.unwanted = otherTopicsReason(consumer, owner)
    // A redacted event may have lost the tags by which any worker could want it.
    else if (!isRedacted(event.attributes) && queries.rejects(owner, consumer, event))
      letter.unwanted = noWorkerReason(consumer, owner)
    letters.push(letter)
  }
  return letters
}

async function withOwner(
  sameNameCursors: SameNameCursors,
  { id, sequence, origin }: LetterReference,
  after: number,
): Promise<DeadLetter> {
  const topic = (await ownerOf(sameNameCursors, origin)) ?? topicsOf(origin)
  const consumer = { topic, consumer: origin.consumer }
  return { id, sequence, origin, after, consumer }
}

/**
 * Gives back those that did not go back before, up to `limit`. Returns their number, and the reason for each one that
 * stays because no worker could take it.
 */
async function giveBack(
  { clock, cursors, states }: CursorContext,
  topic: string,
  letters: readonly DeadLetter[],
  limit: number,
  action: DeadLetterAction = 'retry',
): Promise<{ count: number; refusals: string[] }> {
  const refusals: string[] = []
  if (letters.length === 0) return { count: 0, refusals }
  // A discarded one is noted like the others, but no consumer gets it.
  const retried = action === 'retry' ? letters : []
  const consumers = [
    ...new Map(retried.map(({ consumer }) => [nameOf(consumer), consumer])).values(),
  ]
  const fresh: DeadLetter[] = []
  // Running consumers hear of their letters twice: when the records get them, and when that write is stored.
  const tell = (isStored: boolean): void => {
    for (const consumer of consumers) {
      const itsLetters = fresh.filter((letter) => nameOf(letter.consumer) === nameOf(consumer))
      if (itsLetters.length === 0) continue
      cursors.tell(consumer.topic, consumer.consumer, { topic, letters: itsLetters, isStored })
    }
  }
  const names = [{ topic, consumer: replayConsumer }, ...consumers]
  const state = await states.load(topic)
  await cursors.changeAll(names, ([noted, ...records]) => {
    const ranges = new SequenceRanges(noted!.acknowledged)
    const { record: kept } = states.peek(topic) ?? state
    const isNew = ({ id, sequence }: DeadLetter): boolean => {
      // A trim or a deletion may have come since the read.
      if (kept === undefined || id < kept.createdId || id <= kept.trimmed.id) return false
      return sequence > noted!.sequence && !ranges.has(sequence)
    }
    const gone = new Set(consumers.filter((_, index) => hasNoPosition(records[index]!)).map(nameOf))
    for (const letter of letters.filter(isNew)) {
      if (fresh.length === limit) break
      const refusal = action === 'retry' ? refusalOf(letter, gone) : undefined
      if (refusal === undefined) fresh.push(letter)
      else refusals.push(refusal)
    }
    const now = clock.now()
    const changed = records.map((record, index) => {
      const name = nameOf(consumers[index]!)
      const itsLetters = fresh.filter(({ consumer }) => nameOf(consumer) === name)
      return itsLetters.length === 0 ? record : withReplays(record, topic, itsLetters, now)
    })
    tell(false)
    return [fresh.length === 0 ? noted! : withNoted(noted!, ranges, fresh, now), ...changed]
  })
  tell(true)
  return { count: fresh.length, refusals }
}

/** `gone` has the names of the consumers without a cursor. */
function refusalOf(letter: DeadLetter, gone: ReadonlySet<string>): string | undefined {
  const { consumer, origin, unwanted } = letter
  if (gone.has(nameOf(consumer))) return noConsumerReason(consumer.consumer, origin.topic)
  return unwanted
}

/** True if the dead letter goes to another cursor than the one that gave it up. */
function hasMoved({ consumer, origin }: DeadLetter): boolean {
  return consumer.topic !== topicsOf(origin)
}

function nameOf({ topic, consumer }: ConsumerName): string {
  return `${topic}:${consumer}`
}

function isWithin({ consumer }: DeadLetter, within: readonly TopicSelector[] | undefined): boolean {
  return (
    within === undefined ||
    areAmong(checkCursorTopics(consumer.topic).selector, within, prefixCovers)
  )
}

/** Adds dead letters to those that a consumer has to handle. */
function withReplays(
  record: CursorRecord,
  topic: string,
  letters: readonly DeadLetter[],
  now: bigint,
): CursorRecord {
  const progress = new ReplayProgress(record.replays, now)
  progress.give({ topic, letters })
  const replays = progress.record(now, 0) ?? []
  const open = replays.reduce((sum, { ahead }) => sum + (ahead.open ?? 0), 0)
  // Releases up to 0.4 would take a moved dead letter for handled. A tagged field makes them refuse the log.
  const inherited = record.inherited ?? (letters.some(hasMoved) ? nothingInherited : undefined)
  if (open <= replaysMax) return { ...record, replays, inherited }
  const { consumer } = letters[0]!.consumer
  throw new GoetheError(
    'GOETHE_LIMIT',
    `Consumer '${consumer}' would have ${open} dead letters to handle again; call again when it has ` +
      'handled some',
    { details: { consumer } },
  )
}

/** Adds the letters to `noted`, the cursor in the dead-letter topic that records which ones went back. */
function withNoted(
  noted: CursorRecord,
  ranges: SequenceRanges,
  letters: readonly DeadLetter[],
  updatedAt: bigint,
): CursorRecord {
  for (const { id, sequence } of letters) ranges.add({ from: sequence, to: sequence, toId: id })
  const first = ranges.takeFrom(noted.sequence + 1)
  const position = first === undefined ? {} : { id: first.toId, sequence: first.to }
  return { ...noted, ...position, updatedAt, acknowledged: ranges.toArray() }
}
