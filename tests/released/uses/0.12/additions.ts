import type { Client } from '@goethe/client'
import {
  type Batch,
  type BatchHandler,
  type BatchOptions,
  type BatchWorker,
  type DeleteTopicOptions,
  type EventLog,
  type EventLogApi,
  type ExpireOptions,
  type ExpireResult,
  type ExpiryLog,
  expireTopics,
  runBatches,
} from '@goethe/core'
import { type PostgresLog, openPostgresLog } from '@goethe/postgres'

export async function deleteIfQuiet(log: EventLogApi | Client | PostgresLog, lastId: bigint): Promise<void> {
  const options: DeleteTopicOptions = { lastId, ifUnused: true }
  await log.deleteTopic('cart-1', options)
  await log.deleteTopic('cart-2', { lastId: undefined })
}

export async function expire(log: EventLogApi, signal: AbortSignal): Promise<number> {
  const options: ExpireOptions = { ageMs: 86_400_000, deleteEmpty: true, signal }
  const { events, topics, held }: ExpireResult = await expireTopics(log, 'cart-', options)
  return events + topics + held
}

export function countingDeletions(log: ExpiryLog, onDelete: () => void): ExpiryLog {
  return {
    topics: log.topics.bind(log),
    describe: log.describe.bind(log),
    trim: log.trim.bind(log),
    read: (topics, options) => log.read(topics, options),
    deleteTopic: (topic, options) => (onDelete(), log.deleteTopic(topic, options)),
  }
}

const insert: BatchHandler = async (events, { signal, deliveries }: Batch) => {
  signal.throwIfAborted()
  if (events.length === 1) await deliveries[0]?.postpone({ delayMs: 1000 })
}

export function inBatches(log: EventLogApi): Promise<void> {
  const options: BatchOptions = {
    size: 100,
    waitMs: 10,
    concurrency: 2,
    handlerTimeoutMs: 30_000,
    onError: (error, delivery) => [error, delivery.attempt],
    onBatchError: (error, events) => [error, events.length],
  }
  return runBatches(log.consumer('orders', 'index'), insert, options)
}

// A program's own tests build this worker.
const idle: BatchWorker = { run: async () => {}, close: async () => {} }
export const onDouble = (): Promise<void> => runBatches(idle, insert)

export function countingRuns(worker: BatchWorker, onRun: () => void): BatchWorker {
  return {
    run: (handler, options) => (onRun(), worker.run(handler, options)),
    close: (options) => worker.close(options),
  }
}

export function listen(log: EventLog | PostgresLog, note: (value: unknown) => void): void {
  log.on('error', (error) => note(error.code))
  log.once('retentionHeld', ({ clockAheadMs }) => note(clockAheadMs))
  log.off('close', () => note('closed'))
  note(log.listenerCount('append'))
}

export const sameLog = (address: string): Promise<PostgresLog> => openPostgresLog(address, { requireSameLog: true })
