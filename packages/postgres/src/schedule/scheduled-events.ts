/** Lists scheduled events, and runs one before its time. */
import {
  EventAttributes,
  type Recurrence,
  type RunOutcome,
  type ScheduledOptions,
  type TopicSelector,
  WaitingEvent,
} from '@goethe/core/internal/api'
import {
  checkSelector,
  positionOf,
  timeOfPosition,
  waitingName,
} from '@goethe/core/internal/arguments'
import { waitingPageBytesMax } from '@goethe/core/internal/basics'
import { type WaitingContent, conditionOfText } from '@goethe/core/internal/format'
import { checkRunScheduled, checkScheduled } from '@goethe/core/internal/schedule'
import type { LogContext } from '../context.js'
import type { Database } from '../database/database.js'
import type { AnswerOf } from '../operations/index.js'
import type { ListedScheduled, ScheduledScope } from '../operations/schedule.js'
import { occurrenceName, planOf } from './plans.js'

export async function listScheduled(
  database: Database,
  topics: TopicSelector,
  options: ScheduledOptions | undefined,
): Promise<WaitingEvent[]> {
  const { key, after, limit } = checkScheduled(topics, options)
  const selector = checkSelector(topics)
  const scope =
    selector.type === 'topic' ? { topic: selector.topic, key } : { prefix: selector.prefix }
  const { events } = await pageOf(database, scope, limit, after)
  return events.map(eventOf)
}

export async function runScheduled(
  { database, lifecycle, watcher }: LogContext,
  topic: string,
  position: string,
): Promise<RunOutcome> {
  const key = checkRunScheduled(topic, position)
  return await lifecycle.finish(async () => {
    const { events, nowMs } = await pageOf(database, { topic, key }, 1)
    const [event] = events
    if (event === undefined || positionOfListed(event) !== position) return 'gone'
    const plan = event.recurrence === null ? undefined : planOf(event, nowMs)
    const request = { topic, key, place: occurrenceName(event), plan }
    const outcome = await database.changeOnce('run_waiting', request)
    watcher.poke()
    return outcome
  })
}

function pageOf(
  database: Database,
  scope: ScheduledScope,
  limit: number,
  after?: string,
): Promise<AnswerOf<'list_waiting'>> {
  const { atMs, order } = after === undefined ? { atMs: -1, order: 0 } : timeOfPosition(after)
  return database.ask('list_waiting', {
    limit,
    bytesMax: waitingPageBytesMax,
    afterMs: atMs,
    afterNumber: order,
    ...scope,
  })
}

function positionOfListed(event: ListedScheduled): string {
  return positionOf(waitingName(event.topic, event.key), event)
}

function eventOf(event: ListedScheduled): WaitingEvent {
  const { topic, key, atMs } = event
  const position = positionOfListed(event)
  return new WaitingEvent({ topic, key, at: new Date(atMs), position, ...contentOf(event) })
}

export function contentOf(event: ListedScheduled): Required<WaitingContent> {
  const { type, tags, metadata, payload, unless, recurrence } = event
  const isPlain = type === null && tags.length === 0 && metadata === null
  return {
    payload: new Uint8Array(Buffer.from(payload, 'base64')),
    attributes: isPlain
      ? undefined
      : new EventAttributes(type ?? undefined, tags, metadata ?? undefined),
    unless: unless === null ? undefined : conditionOfText(unless),
    recurrence: recurrence === null ? undefined : (JSON.parse(recurrence) as Recurrence),
  }
}
