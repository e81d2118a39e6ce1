/** A consumer may be busy for longer than a request may take. So a caller asks again and again. */
import type { ConsumerOptions, TopicSelector } from '@goethe/core'
import { endsSoon } from '../store/erasure-poll.js'
import type { ServedLog } from '../store/served-log.js'

/**
 * Whether the consumer becomes idle within the time of one request. It asks through an instance that takes no
 * events and so changes nothing for the others. The caller's own instance may not have arrived yet.
 */
export async function pollIdle(
  log: ServedLog,
  { topics, consumer }: { topics: TopicSelector; consumer: string },
  { from, match, orderBy }: ConsumerOptions,
  waitForRetries: boolean,
): Promise<boolean> {
  const instance = log.consumer(topics, consumer, { from, match, orderBy })
  try {
    return await endsSoon((signal) => instance.idle({ waitForRetries, signal }))
  } finally {
    await instance.close()
  }
}
