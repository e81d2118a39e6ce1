/** What the tests of consumers share. */
import type { ConsumerApi, Delivery } from '@goethe/core/internal/api'

export const patiently = { timeout: 20_000 }

export function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, index) => String(index))
}

export async function nextOf(consumer: ConsumerApi): Promise<Delivery> {
  return (await consumer[Symbol.asyncIterator]().next()).value as Delivery
}

/** A request that may stay open until the log closes. */
export function ask(consumer: ConsumerApi): Promise<Delivery> {
  const next = nextOf(consumer)
  next.catch(() => undefined)
  return next
}

export async function untilIdle(consumer: ConsumerApi, running: Promise<void>): Promise<void> {
  await Promise.race([running, consumer.idle({ waitForRetries: true })])
  await consumer.close()
  await running
}

/** The log does not try again after this, so its instance ends without another word, as in a crash. */
export function refusal(): Promise<never> {
  return Promise.reject(Object.assign(new Error('cut off'), { code: '28000', severity: 'FATAL' }))
}
