import type { EventLog, ReadTopics } from '../src/index.js'

/**
 * Has the consumer `mailer` take `count` events, one commit after the other. It acknowledges every third one and
 * delays the others, each by an hour and a second more than the one before. `between` runs after each event.
 */
export async function delayMany(
  log: EventLog,
  topics: ReadTopics,
  count: number,
  between?: () => void,
): Promise<void> {
  await log.append('mails', Array<string>(count).fill('mail'))
  for await (const delivery of log.consumer(topics, 'mailer', { inheritProgress: false })) {
    const { sequence } = delivery.event
    if (sequence % 3 === 0) await delivery.ack()
    else await delivery.nack({ delayMs: 3_600_000 + 1000 * sequence })
    between?.()
    if (sequence === count) break
  }
}
