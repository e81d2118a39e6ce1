/** Describes a consumer, as `EventLogApi.describeConsumer` does. */
import {
  type ConsumerDescription,
  type DelayedEvent,
  type DescribeConsumerOptions,
  type ReadTopics,
  checkDescribeConsumer,
  dateOf,
  originOf,
  storedAttributes,
  withJson,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'
import { errorOf } from './leases.js'

interface Listed {
  readonly topic: string
  readonly id: string
  readonly sequence: number
  /** The metadata of a replayed dead letter, which names its event. */
  readonly letter: string | null
  readonly attempts: number
}

interface Running extends Listed {
  readonly startedAt: string
}

interface Delayed extends Listed {
  readonly dueAt: string
  readonly error: string | null
}

interface Answer {
  readonly instances: number
  readonly isPaused: boolean | null
  readonly limit: ConsumerDescription['limit'] | null
  readonly running: readonly Running[]
  readonly delayed: readonly Delayed[]
  readonly handled: ConsumerDescription['handled'] | null
}

export async function describeConsumer(
  database: Database,
  selector: ReadTopics,
  consumer: string,
  options: DescribeConsumerOptions | undefined,
): Promise<ConsumerDescription> {
  const { topics, limit } = checkDescribeConsumer(selector, consumer, options)
  const request = { topics: topics.name, consumer, limit }
  const answer = await database.ask<Answer>('describe_consumer', request)
  return withJson({
    instances: answer.instances,
    running: answer.running.map(runningOf),
    delayed: answer.delayed.map(delayedOf),
    ...(answer.handled && { handled: answer.handled }),
    ...(answer.isPaused && { paused: true as const }),
    ...(answer.limit && { limit: answer.limit }),
  })
}

function runningOf(running: Running): ConsumerDescription['running'][number] {
  const startedAt = dateOf(BigInt(running.startedAt))
  return { ...eventOf(running), attempt: running.attempts, startedAt }
}

function delayedOf(delayed: Delayed): DelayedEvent {
  const error = errorOf(delayed.error)
  return {
    ...eventOf(delayed),
    attempts: delayed.attempts,
    nextAttemptAt: dateOf(BigInt(delayed.dueAt)),
    ...(error !== undefined && { error }),
  }
}

function eventOf(listed: Listed): Pick<DelayedEvent, 'topic' | 'id' | 'sequence'> {
  const { letter } = listed
  const { topic, id, sequence } =
    letter === null ? listed : originOf({ attributes: storedAttributes(undefined, [], letter) })!
  return { topic, id: BigInt(id), sequence }
}
