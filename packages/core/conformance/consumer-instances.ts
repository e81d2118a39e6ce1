/** Starts the instances of a consumer for a case, and observes their deliveries. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import { eventsOf, iterate, payload, takeFrom } from './support.js'

export const topic = 'orders'
export const dead = { maxAttempts: 2, deadLetter: 'dead' }

export function start(
  log: EventLogApi,
  options: ConsumerOptions = {},
  name = 'mailer',
): { consumer: ConsumerApi; deliveries: AsyncIterator<Delivery, undefined> } {
  const consumer = log.consumer(topic, name, options)
  return { consumer, deliveries: iterate(consumer) }
}

/** Call this before the clock moves. A server may start a timeout only when it hears that the program has begun. */
export async function untilRunning(log: EventLogApi): Promise<void> {
  while ((await log.describeConsumer(topic, 'mailer')).running.length === 0);
}

/** Whether a delivery has come, by the time that the log has answered some calls. */
export async function hasCome(log: EventLogApi, next: Promise<unknown>): Promise<boolean> {
  let came = false
  void next.then(() => (came = true))
  await log.append('other', payload('x'))
  await eventsOf(log, topic)
  return came
}

export async function sequencesOf(
  deliveries: AsyncIterator<Delivery>,
  count: number,
): Promise<number[]> {
  return (await takeFrom(deliveries, count)).map(({ event }) => event.sequence)
}

export function seenBy(worker: ReturnType<typeof start>, count: number): Promise<number[]> {
  return sequencesOf(worker.deliveries, count)
}
