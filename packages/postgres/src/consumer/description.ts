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

interface Delayed {
  readonly topic: string
  readonly id: string
  readonly sequence: number
  /** The metadata of a replayed dead letter, which names its event. */
  readonly letter: string | null
  readonly attempts: number
  readonly dueAt: string
  readonly error: string | null
}

interface Answer {
  readonly instances: number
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
  const { instances, delayed, handled } = await database.ask<Answer>('describe_consumer', request)
  return withJson({ instances, delayed: delayed.map(delayedOf), ...(handled && { handled }) })
}

function delayedOf(delayed: Delayed): DelayedEvent {
  const { letter, attempts, dueAt } = delayed
  const { topic, id, sequence } =
    letter === null ? delayed : originOf({ attributes: storedAttributes(undefined, [], letter) })!
  const error = errorOf(delayed.error)
  const nextAttemptAt = dateOf(BigInt(dueAt))
  return {
    topic,
    id: BigInt(id),
    sequence,
    attempts,
    nextAttemptAt,
    ...(error !== undefined && { error }),
  }
}
