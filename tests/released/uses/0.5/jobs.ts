import type {
  CloseConsumerOptions,
  ConsumerLimit,
  EventLogApi,
  PostponeOptions,
} from '@goethe/core'

export async function workUnderLimit(log: EventLogApi): Promise<void> {
  const limit: ConsumerLimit = { name: 'mail', concurrency: 2, count: 10, perMs: 1000 }
  const later: PostponeOptions = { delayMs: 1000 }
  const inTime: CloseConsumerOptions = { timeoutMs: 5000 }
  const worker = log.consumer(['mails'], 'sender', { limit, priority: 1, inheritProgress: true })
  void worker.run(async (_event, delivery) => {
    if (!delivery.signal.aborted) await delivery.postpone(later)
  })
  await log.pauseConsumer(['mails'], 'sender')
  await log.resumeConsumer(['mails'], 'sender')
  await worker.close(inTime)
}
