/**
 * Replays and discards dead letters. The process reads the letters and decodes which consumer has given each one up.
 * `settle_letters` of dead-letters.sql then hands them back or discards them, each at most once. To settle a letter is to
 * do either.
 *
 * A server passes `within`, the topics whose consumers its caller may change. The letters of others are `outside`.
 */
import type {
  DeadLetterAction,
  DeadLetterOrigin,
  LogEvent,
  ReplayResult,
} from '@goethe/core/internal/api'
import {
  type OwnReplayOptions,
  checkDiscard,
  checkReplay,
  checkSettle,
  forbiddenLetterError,
  noConsumerReason,
  noWorkerReason,
  otherTopicsReason,
  refusedRetryError,
  replayConsumer,
} from '@goethe/core/internal/arguments'
import { originOf, topicsOf } from '@goethe/core/internal/format'
import { eventsWithIds } from '@goethe/core/internal/read'
import type { LogContext } from '../context.js'
import type { Readers } from '../read/readers.js'

interface Letter {
  readonly id: bigint
  readonly origin: DeadLetterOrigin
}

const refusals = {
  noConsumer: noConsumerReason,
  noWorker: noWorkerReason,
  otherTopics: otherTopicsReason,
}

export async function replayDeadLetters(
  context: LogContext,
  readers: Readers,
  topic: string,
  options: OwnReplayOptions = {},
): Promise<ReplayResult> {
  const { match, limit } = checkReplay(topic, options)
  const { consumer, signal, within } = options
  // This cursor notes which letters were settled, so the read begins at the first that may be open.
  const from = { type: 'cursor', consumer: replayConsumer } as const
  const bounds = { match, signal, limit: Infinity }
  const result: ReplayResult = { count: 0, unknown: 0 }
  for await (const events of readers
    .readFrom({ type: 'topic', topic }, () => from, bounds)
    .batches()) {
    const letters = lettersOf(events)
    result.unknown += events.length - letters.length
    const wanted = letters.filter(({ origin }) => (consumer ?? origin.consumer) === origin.consumer)
    const left = Math.min(limit - result.count, wanted.length)
    const { count, outside, reasons } = await settle(context, topic, wanted, left, 'retry', within)
    result.unknown += outside
    result.count += count
    for (const reason of reasons) (result.refused ??= { count: 0, reason }).count++
    if (result.count === limit) break
  }
  return result
}

export async function settleDeadLetter(
  context: LogContext,
  readers: Readers,
  topic: string,
  id: bigint,
  action: DeadLetterAction,
  within: OwnReplayOptions['within'],
): Promise<boolean> {
  checkSettle(topic, id, action)
  const event = await readers.find(topic, id)
  const { count, outside, reasons } = await settle(
    context,
    topic,
    lettersOf(event ? [event] : []),
    1,
    action,
    within,
  )
  if (outside > 0) throw forbiddenLetterError()
  if (reasons[0] !== undefined) throw refusedRetryError(topic, reasons[0])
  return count === 1
}

export async function discardDeadLetters(
  context: LogContext,
  readers: Readers,
  topic: string,
  ids: readonly bigint[],
  within: OwnReplayOptions['within'],
): Promise<number> {
  checkDiscard(topic, ids)
  const events = await eventsWithIds(ids, (id) =>
    readers.readFrom({ type: 'topic', topic }, () => ({ type: 'id', id }), { limit: Infinity }),
  )
  const { count, outside } = await settle(
    context,
    topic,
    lettersOf(events),
    ids.length,
    'discard',
    within,
  )
  if (outside > 0) throw forbiddenLetterError()
  return count
}

function lettersOf(events: readonly LogEvent[]): Letter[] {
  return events.flatMap((event) => {
    const origin = originOf(event)
    return origin === undefined ? [] : { id: event.id, origin }
  })
}

/** Settles those that were not settled before, up to `limit`. Each letter that stays has a reason. */
async function settle(
  { database, lifecycle, watcher }: LogContext,
  topic: string,
  letters: readonly Letter[],
  limit: number,
  action: DeadLetterAction,
  within: OwnReplayOptions['within'],
): Promise<{ count: number; outside: number; reasons: string[] }> {
  if (letters.length === 0) return { count: 0, outside: 0, reasons: [] }
  const request = {
    topic,
    limit,
    within,
    discards: action === 'discard' || undefined,
    letters: letters.map(({ id, origin }) => ({
      id: String(id),
      consumer: origin.consumer,
      topics: topicsOf(origin),
    })),
  }
  const { count, outside, refused } = await lifecycle.finish(() =>
    database.changeOnce('settle_letters', request),
  )
  watcher.poke()
  const reasons = refused.map(([index, refusal, owner]) => {
    const { consumer, topic: originTopic } = letters[index]!.origin
    return refusals[refusal](consumer, owner ?? originTopic)
  })
  return { count, outside, reasons }
}
