/**
 * Gives dead letters back to the consumers that gave them up, as `EventLog.replayDeadLetters` does.
 *
 * Only that consumer gets the event again. Appended to its topic once more, it would be a second
 * event for everybody else who reads the topic. A cursor in the dead-letter topic notes which dead
 * letters went back, in the same atomic write, so that none goes back twice.
 */
import type { DeadLetterAction, ReplayOptions, ReplayResult } from '../api/dead-letter-api.js'
import type { EventReader, TopicSelector } from '../api/read-api.js'
import type { LogEvent } from '../api/log-event.js'
import { checkNumber, checkOptions, checkSignal } from '../arguments/arguments.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { areAmong, checkCursorTopics } from '../arguments/cursor-topics.js'
import { type CheckedPosition, type CheckedSelector, checkPosition } from '../arguments/position.js'
import type { Clock } from '../clock.js'
import type { CursorStore, GivenLetter } from '../cursor/cursor-store.js'
import { ArgumentError, GoetheError } from '../errors.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { SequenceRanges } from '../format/sequence-ranges.js'
import { replaysMax } from '../limits.js'
import { originOf, topicsOf } from '../format/dead-letter-origin.js'
import type { TopicStates } from '../state/topic-state.js'
import { ReplayProgress } from './replay-progress.js'

/** The consumer of a dead-letter topic whose cursor notes what went back. */
export const replayConsumer = 'dead-letter-replay'

interface ReplayContext {
  clock: Clock
  cursors: CursorStore
  states: TopicStates
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
  readFrom(
    topics: CheckedSelector,
    begin: () => Promise<CheckedPosition>,
    options: Pick<ReplayOptions, 'signal'> & { match?: CheckedQuery | undefined },
  ): EventReader
}

/** Options that only an embedded log has. */
export interface OwnReplayOptions extends ReplayOptions {
  /**
   * Replays only for consumers whose topics are all among these. For servers, whose callers may not change all
   * consumers.
   */
  within?: readonly TopicSelector[] | undefined
}

/** Throws ArgumentError for invalid options of `replayDeadLetters`. */
export function checkReplay(
  topic: string,
  options: OwnReplayOptions = {},
): { match: CheckedQuery | undefined; limit: number } {
  nameBytes('topic', topic)
  checkOptions(options, ['match', 'consumer', 'limit', 'within', 'signal'])
  checkSignal(options.signal)
  if (options.consumer !== undefined) nameBytes('consumer', options.consumer)
  const limit = checkNumber('limit', options.limit, { default: Infinity, min: 0 })
  return { match: checkQuery(options.match), limit }
}

export async function replayDeadLetters(
  context: ReplayContext,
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
    const letters = lettersOf(events, match !== undefined)
    const known = letters.filter(({ consumer }) => isWithin(consumer, options.within))
    result.unknown += events.length - known.length
    const wanted = known.filter(({ consumer }) => {
      return options.consumer === undefined || options.consumer === consumer.consumer
    })
    result.count += await giveBack(context, topic, wanted, limit - result.count)
    if (result.count === limit) break
  }
  return result
}

/** Throws ArgumentError for invalid arguments of `settleDeadLetter`. */
export function checkSettle(topic: string, id: bigint, action: DeadLetterAction): void {
  nameBytes('topic', topic)
  if (typeof id !== 'bigint')
    throw new ArgumentError(`The id must be a bigint; got ${describeValue(id)}`)
  checkPosition(id, true)
  if (action === 'retry' || action === 'discard') return
  throw new ArgumentError(`The action must be 'retry' or 'discard'; got ${describeValue(action)}`)
}

/** Resolves with 1 if this call has settled the dead letter, and otherwise with 0. */
export async function settleDeadLetter(
  context: ReplayContext,
  topic: string,
  id: bigint,
  action: DeadLetterAction,
  within: OwnReplayOptions['within'],
): Promise<number> {
  checkSettle(topic, id, action)
  const event = await context.readOne(topic, id)
  const letters = lettersOf(event?.id === id ? [event] : [], true)
  if (letters.some(({ consumer }) => !isWithin(consumer, within))) {
    throw new GoetheError(
      'GOETHE_FORBIDDEN',
      "This identity has no right 'admin' on the topics of the dead letter's consumer; ask the operator for it",
    )
  }
  return giveBack(context, topic, letters, 1, action)
}

/** A consumer by its cursor. */
interface ConsumerName {
  readonly topic: string
  readonly consumer: string
}

interface DeadLetter extends GivenLetter {
  readonly consumer: ConsumerName
}

/** The dead letters among some events of a topic. `areSelected`: others may be between them. */
function lettersOf(events: readonly LogEvent[], areSelected: boolean): DeadLetter[] {
  const letters: DeadLetter[] = []
  /** The last dead letter of each consumer. */
  const before = new Map<string, number>()
  for (const event of events) {
    const origin = originOf(event)
    if (origin === undefined) continue
    const { id, sequence } = event
    const consumer = { topic: topicsOf(origin), consumer: origin.consumer }
    const name = nameOf(consumer)
    const after = areSelected ? sequence - 1 : (before.get(name) ?? events[0]!.sequence - 1)
    before.set(name, sequence)
    letters.push({ id, sequence, after, consumer })
  }
  return letters
}

/** Gives back those that did not go back before, up to `limit`. Returns their number. */
async function giveBack(
  { clock, cursors, states }: ReplayContext,
  topic: string,
  letters: readonly DeadLetter[],
  limit: number,
  action: DeadLetterAction = 'retry',
): Promise<number> {
  if (letters.length === 0) return 0
  // A discarded one is noted like the others, but no consumer gets it.
  const retried = action === 'retry' ? letters : []
  const consumers = [
    ...new Map(retried.map(({ consumer }) => [nameOf(consumer), consumer])).values(),
  ]
  let fresh: readonly DeadLetter[] = []
  const tell = (isStored: boolean): void => {
    for (const consumer of consumers) {
      const own = fresh.filter((letter) => nameOf(letter.consumer) === nameOf(consumer))
      if (own.length === 0) continue
      cursors.tell(consumer.topic, consumer.consumer, { topic, letters: own, isStored })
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
    fresh = letters.filter(isNew).slice(0, limit)
    const now = clock.now()
    const changed = records.map((record, index) => {
      const name = nameOf(consumers[index]!)
      const own = fresh.filter(({ consumer }) => nameOf(consumer) === name)
      return own.length === 0 ? record : withReplays(record, topic, own, now)
    })
    tell(false)
    return [withNoted(noted!, ranges, fresh, now), ...changed]
  })
  tell(true)
  return fresh.length
}

function nameOf({ topic, consumer }: ConsumerName): string {
  return `${topic}:${consumer}`
}

function isWithin({ topic }: ConsumerName, within: readonly TopicSelector[] | undefined): boolean {
  return within === undefined || areAmong(checkCursorTopics(topic).selector, within)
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
  if (open <= replaysMax) return { ...record, replays }
  const { consumer } = letters[0]!.consumer
  throw new GoetheError(
    'GOETHE_LIMIT',
    `Consumer '${consumer}' would have ${open} dead letters to handle again; call again when it has ` +
      'handled some',
    { details: { consumer } },
  )
}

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
