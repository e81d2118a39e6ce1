/** Finds where a retention by size ends. It keeps the fewest of the newest events that have at least that size. */
import { barWidth } from '../parts/bar-width.js'
import type { Bucket, EventPage, TopicDescription } from '../server/answers.js'
import { indexInterval } from '../server/index-interval.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'
import { isInPostgres } from '../server/status.js'
import type { WantedRemoval } from './removal.js'

type End = Pick<WantedRemoval, 'end' | 'bound'>

/** No index has the sizes of single events, so an exact result needs a read of their payloads. */
const readBytesMax = 1_000_000
const pageSize = 1000
const pagesMax = 10

export async function endOfSize(
  description: TopicDescription,
  bytes: number,
  options: RequestOptions,
): Promise<End> {
  const { topic, bytes: stored } = description
  const excess = stored - bytes
  if (excess <= 0) return { end: 0 }
  // The search begins at the nearer end of the topic.
  const reverse = bytes <= excess
  const wanted = reverse ? bytes : excess + 1
  const end = wanted > readBytesMax ? undefined : await findSum(topic, wanted, reverse, options)
  if (end === undefined)
    return { end: await estimatedEnd(description, excess, options), bound: 'about' }
  // A directory may keep events that were written together until all of them exceed the size.
  return { end, bound: isInPostgres.value ? undefined : 'up to' }
}

/** The sequence of the event with which the payloads reach a size; undefined if that takes too many events. */
async function findSum(
  topic: string,
  bytes: number,
  reverse: boolean,
  options: RequestOptions,
): Promise<number | undefined> {
  let from: string | undefined
  let sum = 0
  for (let pages = 0; pages < pagesMax; pages++) {
    const read = { topic, from, reverse, payload: 'base64', limit: pageSize }
    const { events, next } = await call<EventPage>(pathOf(['v1', 'events'], read), options)
    for (const { sequence, payloadBase64 = '' } of events) {
      sum += atob(payloadBase64).length
      if (sum >= bytes) return sequence
    }
    if (next === undefined) break
    from = next
  }
  return undefined
}

/** Assumes that the events of one bucket of the histogram have the same size. */
async function estimatedEnd(
  description: TopicDescription,
  excess: number,
  options: RequestOptions,
): Promise<number> {
  const { topic, first, earliestTime, latestTime } = description
  const spanMs = earliestTime === undefined ? 0 : Date.parse(latestTime!) - Date.parse(earliestTime)
  const interval = barWidth(spanMs, indexInterval.value)
  const path = pathOf(['v1', 'histogram'], { topic, interval })
  const { buckets } = await call<{ buckets: Bucket[] }>(path, options)
  // The histogram leaves out the events that have expired but are still stored.
  const expired = buckets.reduce(
    (rest, { count, bytes }) => ({ count: rest.count - count, bytes: rest.bytes - bytes }),
    { count: description.count, bytes: description.bytes },
  )
  let [end, left] = [first!.sequence, excess]
  for (const { count, bytes } of expired.count > 0 ? [expired, ...buckets] : buckets) {
    if (bytes > left) return end + Math.floor((count * left) / bytes)
    end += count
    left -= bytes
  }
  return end
}
