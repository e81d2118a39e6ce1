/** Describes a consumer, as `EventLog.describeConsumer` does. */
import type {
  ConsumerDescription,
  DelayedEvent,
  DescribeConsumerOptions,
} from '../../contract/api/consumer-api.js'
import type { ReadTopics } from '../../contract/api/read-api.js'
import { withJson } from '../../contract/api/result-json.js'
import { dateOf } from '../../contract/clock.js'
import type { CursorContext } from '../cursor/cursor-context.js'
import { delayedEvents } from '../cursor/delayed-events.js'
import { ReadBudget, endsCount } from '../cursor/read-budget.js'
import { isGoetheError } from '../../contract/errors.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { isRedacted } from '../../contract/format/redaction-mark.js'
import { listedLagStepsMax } from '../../contract/limits.js'
import type { ConsumerGroups } from './consumer-groups.js'
import { checkDescribeConsumer } from '../../contract/consumer/consumer-options.js'

export async function describeConsumer(
  context: CursorContext,
  groups: ConsumerGroups,
  selector: ReadTopics,
  consumer: string,
  options?: DescribeConsumerOptions,
): Promise<ConsumerDescription> {
  const { topics, limit } = checkDescribeConsumer(selector, consumer, options)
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
  })
}

function handledOf({ sequence, acknowledged }: CursorRecord): { from: number; to: number }[] {
  const ahead = acknowledged.map(({ from, to }) => ({ from, to }))
  return sequence > 0 ? [{ from: 1, to: sequence }, ...ahead] : ahead
}
