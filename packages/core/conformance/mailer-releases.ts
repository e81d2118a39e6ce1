/** Runs releases of the consumer 'mailer', for the cases in which its topics or its query change. */
import { anyMatch } from '../src/contract/consumer/open-workers.js'
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { iterate, takeFrom } from './support.js'

export const dead = { maxAttempts: 1, deadLetter: 'unsent' }
export const inherits = { inheritProgress: true }
export const anew = { inheritProgress: false }
export const both = ['mails', 'texts']

interface Release {
  readonly consumer: ConsumerApi
  /** Resolves with the first warning. */
  readonly warned: Promise<void>
  /** Stops the worker once it is idle. */
  stop(): Promise<{ handled: string[]; warnings: string[] }>
}

/** Starts a release of the mailer. */
export function start(
  log: EventLogApi,
  topics: ReadTopics,
  options: ConsumerOptions = {},
): Release {
  const handled: string[] = []
  const warnings: string[] = []
  let onWarning!: (message: string) => void
  const warned = new Promise<void>((resolve) => {
    onWarning = (message) => {
      warnings.push(message)
      resolve()
    }
  })
  const consumer = log.consumer(topics, 'mailer', { onWarning, ...anyMatch, ...options })
  const running = consumer.run((event) => void handled.push(event.text()))
  // `stop` reports the error.
  running.catch(() => undefined)
  const stop = () => untilIdle(consumer, running).then(() => ({ handled, warnings }))
  return { consumer, warned, stop }
}

/** Runs a release of the mailer until it is idle. */
export function work(
  log: EventLogApi,
  topics: ReadTopics,
  options: ConsumerOptions = {},
): ReturnType<Release['stop']> {
  return start(log, topics, options).stop()
}

/** Makes dead letters of all waiting events. */
export async function giveUp(
  log: EventLogApi,
  topics: ReadTopics,
  options: ConsumerOptions = {},
): Promise<void> {
  const consumer = log.consumer(topics, 'mailer', {
    onWarning: () => undefined,
    ...dead,
    ...options,
  })
  await untilIdle(
    consumer,
    consumer.run((_, delivery) => delivery.nack()),
  )
}

async function untilIdle(consumer: ConsumerApi, running: Promise<void>): Promise<void> {
  await Promise.race([running, consumer.idle()])
  await consumer.close()
  await running
}

/** Takes some events, acknowledges those with these texts, and stops. */
export async function acknowledge(
  log: EventLogApi,
  topics: ReadTopics,
  count: number,
  finished: readonly string[],
  options: ConsumerOptions = {},
): Promise<void> {
  const consumer = log.consumer(topics, 'mailer', options)
  for (const { event, ack } of await takeFrom(iterate(consumer), count))
    if (finished.includes(event.text())) await ack()
  await consumer.close()
}

export async function namesOf(log: EventLogApi): Promise<string[]> {
  return (await log.cursors()).map(({ topic }) => topic)
}
