import type { OrderEvent } from '../../everyday/order-events'
import type { Pool } from '../database'

/** The order is the number of the job. */
export type Job = OrderEvent['data']

export interface JobQueue {
  send(job: Job): Promise<unknown>
  sendAll(jobs: Job[]): Promise<unknown>
  /** Handles jobs until the queue is closed. */
  work(handle: (job: Job) => void): Promise<void>
  /** Counts the jobs whose completion the database has not yet stored. */
  countOpen(): Promise<number>
  close(): Promise<void>
}

export interface JobQueueKind {
  name: string
  /** With `tenants`, the jobs belong to so many in turn, and each may run `tenantConcurrency` at a time. */
  open(pool: Pool, tenants?: number): Promise<JobQueue>
}

export const queueName = 'mails'

/** All queues get the numbers with which Graphile Worker's documentation measures its throughput. */
export const concurrency = 24
export const prefetched = 500
export const connections = 25

/** BullMQ prefetches nothing, so it and its rivals get as many handlers as there are senders. */
export const bullMqConcurrency = 32

export const tenantConcurrency = 2

export const tenantOf = ({ order }: Job, tenants: number): string => String(order % tenants)

/** A failure in the background must end the turn, which would otherwise wait for its jobs. */
export function crash(error: unknown): void {
  process.nextTick(() => {
    throw error
  })
}
