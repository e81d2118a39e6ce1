/** The queue of the first example in docs/2-build/consumers.md. Each benchmark of jobs gets its workers here. */
import type { ConsumerApi, ConsumerOptions, EventLogApi } from '@goethe/core'

/** bench/README.md must name these options wherever a row uses them. */
export type NewWorker = (options?: ConsumerOptions) => ConsumerApi

/**
 * Gives the topic its retention, and resolves with the function that makes a worker. The default hold protects a backlog
 * from the first worker on, so start that before the log's first run of retention, which comes after a minute.
 */
export async function advisedQueue(
  log: EventLogApi,
  topic: string,
  consumer: string,
): Promise<NewWorker> {
  await log.setRetention(topic, { count: 1000 })
  return (options) => log.consumer(topic, consumer, options)
}
