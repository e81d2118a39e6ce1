/** Describes a consumer, as `EventLog.describeConsumer` does. */
import type {
  ConsumerBacklog,
  ConsumerDescription,
  DelayedEvent,
  DescribeConsumerOptions,
} from '../../../../contract/api/consumer-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { ReadTopics } from '../../../../contract/api/read-api.js'
import { withJson } from '../../../../contract/api/result-json.js'
import { dateOf } from '../../../../contract/clock.js'
import { type BacklogJob, backlogOf } from '../../../../contract/consumer/backlog.js'
import { limitKeyOf } from '../../../../contract/consumer/order-keys.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import { delayedEvents } from '../../../cursor/delayed-events.js'
import { ReadBudget, endsCount } from '../../../cursor/read-budget.js'
import { type CountedCursor, visitWaiting } from '../backlog/waiting-count.js'
import { isGoetheError } from '../../../../contract/errors.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import {
  countedEventsMax,
  listedLagStepsMax,
  waitingCountMax,
} from '../../../../contract/limits.js'
import type { ConsumerGroups } from '../consumer-groups.js'
import { checkDescribeConsumer } from '../../../../contract/consumer/consumer-options.js'

export async function describeConsumer(
  context: CursorContext,
  groups: ConsumerGroups,
  selector: ReadTopics,
  consumer: string,
  options?: DescribeConsumerOptions,
): Promise<ConsumerDescription> {
  const { topics, limit, backlog } = checkDescribeConsumer(selector, consumer, options)
  const name = `${topics.name}:${consumer}`
  const record = await context.cursors.read(topics.name, consumer)
  const budget = new ReadBudget(context, listedLagStepsMax)
  const found = record && limit > 0 ? delayedEvents(budget.context, topics, consumer, record) : []
  const delayed: DelayedEvent[] = []
  const now = context.clock.now()
  try {
    for await (const { event, attempts, dueAt } of found) {
      const { topic, id, sequence } = event
      const error = isRedacted(event.attributes) ? undefined : groups.errors.of(name, id, attempts)
      const one = {
        topic,
        id,
        sequence,
        attempts,
        nextAttemptAt: dateOf(dueAt > now ? dueAt : now),
      }
      if (delayed.push(error === undefined ? one : { ...one, error }) === limit) break
    }
  } catch (error) {
    if (!endsCount(error) || isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  const handled =
    record && topics.selector.type === 'topic' ? handledOf(record).slice(0, limit) : []
  return withJson({
    instances: groups.instancesOf(name),
    ...groups.activityOf(name),
    running: groups.runningOf(name, limit),
    ...(record?.paused && { paused: record.paused }),
    delayed,
    ...(handled.length > 0 && { handled }),
    ...(backlog && {
      backlog: await describeBacklog(
        context,
        groups,
        name,
        record && { topics, consumer, record },
        limit,
      ),
    }),
  })
}

async function describeBacklog(
  context: CursorContext,
  groups: ConsumerGroups,
  name: string,
  cursor: CountedCursor | undefined,
  limit: number,
): Promise<ConsumerBacklog> {
  const [live, definitions] = [groups.liveWorkOf(name), groups.limitsEachOf(name)]
  const by = definitions[0]?.by
  const valueOf = (event: LogEvent): string => (by === undefined ? '' : limitKeyOf(event, by))
  const waiting: BacklogJob[] = []
  const visit = (event: LogEvent): void => {
    waiting.push({
      topic: event.topic,
      id: event.id,
      sequence: event.sequence,
      value: valueOf(event),
    })
  }
  const budget = new ReadBudget(context, countedEventsMax)
  const countMax = by === undefined ? limit : waitingCountMax
  const isWhole =
    cursor === undefined || (await visitWaiting(budget, cursor, live, countMax, visit))
  const running = live?.running.map(valueOf) ?? []
  return backlogOf({ waiting, running, definitions, isPartial: !isWhole }, limit)
}

function handledOf({ sequence, acknowledged }: CursorRecord): { from: number; to: number }[] {
  const ahead = acknowledged.map(({ from, to }) => ({ from, to }))
  return sequence > 0 ? [{ from: 1, to: sequence }, ...ahead] : ahead
}
