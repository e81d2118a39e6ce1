import type { Client, DeleteTopicArgument as RemoteDeletion, RetryNowOptions as RemoteOptions, RetryNowResult as RemoteResult } from '@goethe/client'
import type { WebClient } from '@goethe/client/web'
import {
  type BasicLogApi,
  type DeleteTopicArgument,
  type EventLog,
  type EventLogApi,
  type LogEventName,
  type RetryApi,
  type RetryNowOptions,
  type RetryNowResult,
  type RunOptions,
  type WarningCode,
} from '@goethe/core'
import type { PostgresLog } from '@goethe/postgres'
import type { SharedLog } from '@goethe/shared'

export async function retry(log: EventLog | Client | WebClient | PostgresLog | SharedLog, id: bigint, signal: AbortSignal): Promise<number> {
  const options: RetryNowOptions = { match: { tags: ['merchant:4'] }, id, signal }
  await log.retryNow('orders', 'webhooks')
  await log.retryNow(['orders', 'refunds'], 'webhooks', { match: undefined, id: undefined, signal: undefined })
  const { count }: RetryNowResult = await log.retryNow('orders', 'webhooks', options)
  return count
}

export async function retryOn(log: BasicLogApi & RetryApi): Promise<number> {
  return (await log.retryNow('orders', 'webhooks')).count
}

export const retryOnEach = (logs: (EventLog | Client | WebClient | PostgresLog | SharedLog)[]): Promise<number[]> => Promise.all(logs.map(retryOn))

export async function remotely(client: Client, deletion: RemoteDeletion, options: RemoteOptions): Promise<RemoteResult> {
  await client.deleteTopic('cart-1', deletion)
  return client.retryNow('orders', 'webhooks', options)
}

export async function deleteWith(log: EventLogApi | EventLog | WebClient | PostgresLog, lastId: bigint): Promise<void> {
  const argument: DeleteTopicArgument = { lastId, ifUnused: true }
  await log.deleteTopic('cart-1', argument)
}

export function inOrderPerTenant(log: EventLogApi): Promise<void> {
  const options: RunOptions = { concurrency: 8, startTogether: true }
  const worker = log.consumer('orders', 'webhooks', {
    deadLetter: 'failed',
    maxAttempts: 5,
    orderBy: 'order',
    limitEach: { by: 'merchant', concurrency: 2 },
  })
  return worker.run(async () => {}, options)
}

export const asBefore: RunOptions = { startTogether: undefined }

export const pauses: WarningCode = 'GOETHE_BATCHES_PAUSE'

export const names: LogEventName[] = ['append', 'trim', 'delete', 'deadLetter', 'consumerNarrowed', 'close', 'commit', 'clock', 'retentionHeld', 'consumerFull', 'error']

export const countOf = (log: EventLog, name: LogEventName): number => log.listenerCount(name)

export async function isReplica(log: PostgresLog): Promise<boolean> {
  return (await log.status()).isReplica ?? false
}
