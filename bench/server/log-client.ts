import type { EventLogApi, LogEvent } from '@goethe/core'
import { advisedQueue } from '../src/advised-queue'
import { type EventClient, pageSize, type See } from './event-server'

const topic = 'orders'

export interface LogClientOptions {
  /** Reads events in arrays, which is faster than one by one. */
  inArrays?: boolean
}

/** Implements the operations of the scenarios with the API of the log, wherever the log is. */
export function logClient(
  log: EventLogApi,
  close: () => Promise<unknown>,
  { inArrays = false }: LogClientOptions = {},
): EventClient {
  return {
    append: (payload) => log.append(topic, payload),
    appendBatch: (payloads) => log.append(topic, payloads),
    read: (count, see) => (inArrays ? readArrays(log, count, see) : readOneByOne(log, count, see)),
    follow: (see) => follow(log, see),
    consume: (count, see) => consume(log, count, see),
    count: async () => (await log.describe(topic)).count,
    close,
  }
}

async function readOneByOne(log: EventLogApi, limit: number, see: See) {
  for await (const event of log.read(topic, { limit })) see(event.payload)
}

async function readArrays(log: EventLogApi, limit: number, see: See) {
  for await (const events of log.read(topic, { limit }).batches()) {
    for (const event of events) see(event.payload)
  }
}

async function follow(log: EventLogApi, see: See): Promise<never> {
  for await (const event of log.read(topic, { follow: true })) see(event.payload)
  throw new Error('A read that follows has ended')
}

/** The worker has the concurrency of the manual's example, and may hold as many events as those of its rivals. */
async function consume(log: EventLogApi, count: number, see: See) {
  const newWorker = await advisedQueue(log, topic, 'bench')
  const worker = newWorker({ maxInFlight: pageSize })
  let seen = 0
  const handle = ({ payload }: LogEvent) => {
    see(payload)
    return ++seen === count ? worker.close() : undefined
  }
  await worker.run(handle, { concurrency: 10 })
}
