/**
 * Ends the delays of a consumer's jobs, as `EventLog.retryNow` does.
 *
 * The call reads the delayed events of the stored cursor while the workers go on, and ends their delays in steps. A running
 * group overwrites the record from its memory, so each step changes both the record and that memory in one synchronous
 * callback. The search only moves forward, so a job that fails again during the call keeps its new delay.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { ReadTopics } from '../../../../contract/api/read-api.js'
import type { RetryNowOptions, RetryNowResult } from '../../../../contract/api/retry-api.js'
import { matchesEvent } from '../../../../contract/arguments/event-match.js'
import { checkRetryNow } from '../../../../contract/consumer/retry-now.js'
import { abortedError } from '../../../../contract/errors.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { originalOf } from '../../../../contract/format/dead-letter-origin.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import type { EndedDelays } from '../../../cursor/cursor-news.js'
import type { EventPlace } from '../../../format/event-spans.js'
import type { ConsumerGroups } from '../consumer-groups.js'
import { delayListsOf, readDelayed } from './delay-lists.js'
import { LogProgress } from '../progress/log-progress.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import { TopicProgress } from '../progress/topic-progress.js'

/** Each step passes over the whole record, so small steps would cost much more. */
const delaysPerStep = 10_000

export async function retryNow(
  context: CursorContext,
  groups: ConsumerGroups,
  selector: ReadTopics,
  consumer: string,
  options: RetryNowOptions | undefined,
): Promise<RetryNowResult> {
  const { topics, match, id, signal } = checkRetryNow(selector, consumer, options)
  if (signal?.aborted) throw abortedError(signal)
  const record = await context.cursors.read(topics.name, consumer)
  groups.assertExists(topics.name, consumer, record)
  let count = 0
  for (const list of record === undefined ? [] : delayListsOf(topics, consumer, record)) {
    const { letterTopic } = list
    const isWanted = (event: LogEvent): boolean =>
      matchesEvent(match, event) &&
      (id === undefined || id === (letterTopic === undefined ? event : originalOf(event))?.id)
    const events: EventPlace[] = []
    const step = (): Promise<number> =>
      endDelays(context, topics.name, consumer, { letterTopic, events: events.splice(0) })
    for await (const found of readDelayed(context, list, isWanted, signal)) {
      for (const place of found) if (events.push(place) === delaysPerStep) count += await step()
    }
    if (events.length > 0) count += await step()
  }
  return { count }
}

/** Returns the number of delays that the step has ended. */
async function endDelays(
  { clock, cursors }: CursorContext,
  topic: string,
  consumer: string,
  ended: EndedDelays,
): Promise<number> {
  let count = 0
  await cursors.changeAll([{ topic, consumer }], ([record]) => {
    const changed = withEndedDelays(record!, ended, clock.now())
    count = changed.count
    cursors.tell(topic, consumer, ended)
    return [count === 0 ? record! : changed.record]
  })
  return count
}

function withEndedDelays(
  record: CursorRecord,
  { letterTopic, events }: EndedDelays,
  now: bigint,
): { count: number; record: CursorRecord } {
  if (letterTopic !== undefined) {
    const replays = new ReplayProgress(record.replays, now)
    const count = replays.endDelays(letterTopic, events, 0)
    return { count, record: { ...record, replays: replays.record(now, 0) } }
  }
  const progress = new (record.ahead === undefined ? TopicProgress : LogProgress)(record, now)
  const count = progress.endDelays(events, 0)
  // The consumer has made no progress.
  return { count, record: { ...progress.record(record, now, 0), updatedAt: record.updatedAt } }
}
