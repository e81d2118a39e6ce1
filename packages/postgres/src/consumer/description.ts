/** Describes a consumer, as `EventLogApi.describeConsumer` does. */
import {
  type ConsumerDescription,
  type DelayedEvent,
  type DescribeConsumerOptions,
  type ReadTopics,
  withJson,
} from '@goethe/core/internal/api'
import { dateOf } from '@goethe/core/internal/basics'
import { type FoundBacklog, backlogOf, checkDescribeConsumer } from '@goethe/core/internal/consumer'
import { originOf, storedAttributes } from '@goethe/core/internal/format'
import { backlogByQuery } from '../cursor/plain-cursors.js'
import type { Database } from '../database/database.js'
import type {
  DelayedDelivery,
  ListedEvent,
  RunningDelivery,
  StoredBacklog,
} from '../operations/cursors.js'
import { errorOf } from './leases.js'

export async function describeConsumer(
  database: Database,
  selector: ReadTopics,
  consumer: string,
  options: DescribeConsumerOptions | undefined,
): Promise<ConsumerDescription> {
  const { topics, limit, backlog } = checkDescribeConsumer(selector, consumer, options)
  const request = { topics: topics.name, consumer, limit, backlog: backlog || undefined }
  const answer = await database.askCurrent(undefined, 'describe_consumer', request)
  const mayBePlain = answer.instances === 0 && (answer.backlog?.waiting.length ?? 0) > 0
  const found = (mayBePlain && (await backlogByQuery(database, request, limit))) || answer.backlog
  return withJson({
    instances: answer.instances,
    running: answer.running.map(runningOf),
    delayed: answer.delayed.map(delayedOf),
    ...(answer.handled && { handled: answer.handled }),
    ...(answer.isPaused && { paused: true as const }),
    ...(answer.limit && { limit: answer.limit }),
    ...(found && { backlog: backlogOf(foundOf(found), limit) }),
  })
}

function foundOf(stored: StoredBacklog): FoundBacklog {
  return {
    ...stored,
    waiting: stored.waiting.map((job) => ({ ...eventOf(job), value: job.value })),
  }
}

function runningOf(running: RunningDelivery): ConsumerDescription['running'][number] {
  const startedAt = dateOf(BigInt(running.startedAt))
  return { ...eventOf(running), attempt: running.attempts, startedAt }
}

function delayedOf(delayed: DelayedDelivery): DelayedEvent {
  const error = errorOf(delayed.error)
  return {
    ...eventOf(delayed),
    attempts: delayed.attempts,
    nextAttemptAt: dateOf(BigInt(delayed.dueAt)),
    ...(error !== undefined && { error }),
  }
}

function eventOf(listed: ListedEvent): Pick<DelayedEvent, 'topic' | 'id' | 'sequence'> {
  const { letter } = listed
  const { topic, id, sequence } =
    letter === null ? listed : originOf({ attributes: storedAttributes(undefined, [], letter) })!
  return { topic, id: BigInt(id), sequence }
}
