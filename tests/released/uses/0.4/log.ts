import { connect } from '@goethe/client'
import { connect as connectWeb } from '@goethe/client/web'
import {
  type ConsumerDescription,
  type DeadLetterAction,
  type DelayedEvent,
  type DescribeConsumerOptions,
  type EventLogApi,
  type HistoryOptions,
  type HistoryResult,
  type IdempotencyOptions,
  type Occurrence,
  PermanentError,
  type Recurrence,
  type RunOutcome,
  isGoetheError,
} from '@goethe/core'

type Log = Omit<EventLogApi, 'verify' | 'exportTo' | 'importFrom'>

export async function appendOnce(log: Log): Promise<string | undefined> {
  const once: IdempotencyOptions = { idempotencyKey: 'order-1', fingerprint: 'Faust' }
  try {
    await log.append('orders', 'Faust', once)
    await log.appendAll([{ topic: 'orders', payloads: 'Faust' }], once)
    return undefined
  } catch (error) {
    return isGoetheError(error) ? error.details.idempotencyKey : undefined
  }
}

export async function recur(log: Log): Promise<RunOutcome[]> {
  const daily: Recurrence = { cron: '0 9 * * *', timeZone: 'Europe/London' }
  await log.schedule('reports', 'daily', { key: 'a', ...daily })
  await log.append('orders', 'Faust', {
    schedule: [{ topic: 'reports', key: 'b', event: 'often', everyMs: 60_000 }],
  })
  const outcomes: RunOutcome[] = []
  for (const { topic, position, recurrence } of await log.scheduled('reports')) {
    if (recurrence?.everyMs === undefined) outcomes.push(await log.runScheduled(topic, position))
  }
  for await (const { metadata } of log.read('reports', { from: { before: 1n } })) {
    const occurrence: Occurrence | undefined = metadata?.occurrence
    if (occurrence !== undefined) [occurrence.key, occurrence.at, occurrence.lastAt].join(' ')
  }
  return outcomes
}

export async function consume(log: Log, action: DeadLetterAction): Promise<unknown[]> {
  const topics = ['orders', 'payments']
  await log.cursor(topics, 'reader').read().toArray()
  await log.consumer(topics, 'mailer').run(() => {
    throw new PermanentError('No such address', { cause: new Error('550') })
  })
  for await (const delivery of log.consumer(topics, 'mailer')) {
    await delivery.nack({ permanent: true })
  }
  const options: DescribeConsumerOptions = { limit: 10 }
  const described: ConsumerDescription = await log.describeConsumer(topics, 'mailer', options)
  const delayed: DelayedEvent[] = described.delayed
  const isSettled: boolean = await log.settleDeadLetter('orders.dead', 1n, action)
  return [
    isSettled,
    described.instances.toFixed(),
    described.handled?.map(({ from, to }) => to - from),
    delayed.map(({ topic, id, sequence, attempts, nextAttemptAt, error }) => [
      topic.trim(),
      id + 1n,
      sequence + attempts,
      nextAttemptAt.getTime(),
      error?.trim(),
    ]),
  ]
}

export async function compare(log: Log): Promise<unknown[]> {
  const { point }: HistoryResult = await log.history()
  const options: HistoryOptions = { at: 1n, includes: point, of: ['orders'] }
  const { includes, removals } = await log.history(options)
  return [includes === true, removals?.trim()]
}

export async function remote(): Promise<void> {
  for (const log of [connect('goethe://localhost'), connectWeb('http://localhost:1338')]) {
    await appendOnce(log)
    await recur(log)
    await consume(log, 'retry')
    await consume(log, 'discard')
    await compare(log)
  }
}
