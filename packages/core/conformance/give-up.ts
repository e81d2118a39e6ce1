import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { iterate, nextOf } from './support.js'

/** Makes dead letters of the next `count` events of a consumer. */
export async function giveUp(
  log: EventLogApi,
  topics: ReadTopics,
  count: number,
  name = 'mailer',
  options: ConsumerOptions = {},
): Promise<void> {
  const worker = log.consumer(topics, name, options)
  const deliveries = iterate(worker)
  for (let left = count; left > 0; left--)
    await (await nextOf(deliveries)).nack({ permanent: true })
  await worker.idle()
  await worker.close()
}
