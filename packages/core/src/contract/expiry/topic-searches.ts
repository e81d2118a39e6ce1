/** The two ways to find the topics that may have expired. Each yields pages of names. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { ExpiryLog } from '../api/expiry-api.js'
import type { TopicsOptions } from '../api/topic-api.js'

/** A page of events ends at either limit. The next one begins after the trims, and so skips what they have removed. */
const pageEventsMax = 1000
const pageBytesMax = 4 * 1024 * 1024

const listedTopicsMax = 1000

/** Reads the events before an id. No read is open between two pages, because it would keep the space of trimmed events. */
export async function* topicsOfOldEvents(
  log: ExpiryLog,
  prefix: string,
  to: bigint,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<{ topics: string[]; isLast: boolean }, undefined> {
  let after = 0n
  for (let isLast = false; !isLast;) {
    const topics = new Set<string>()
    let [count, bytes] = [0, 0]
    const options = { from: { after }, to, limit: pageEventsMax, deadLetters: true, signal }
    for await (const event of log.read({ prefix }, { ...options, skipTrimmed: true })) {
      topics.add(event.topic)
      after = event.id
      count++
      bytes += event.payload.length
      if (bytes >= pageBytesMax) break
    }
    isLast = count < pageEventsMax && bytes < pageBytesMax
    yield { topics: [...topics], isLast }
  }
}

/** Lists topics by name, `size` at a time. */
export async function* topicPages(
  log: ExpiryLog,
  filter: Pick<TopicsOptions, 'prefix' | 'trimmedAfter' | 'deadLetters'>,
  size: number,
): AsyncGenerator<string[], undefined> {
  for (let after: string | undefined; ;) {
    const page = await log.topics({ ...filter, after, limit: listedTopicsMax })
    for (let at = 0; at < page.length; at += size) yield page.slice(at, at + size)
    if (page.length < listedTopicsMax) return
    after = page.at(-1)
  }
}
