/** The earliest and the latest time of a topic, for `describe`. */
import type { BasicLogApi } from '../api/api.js'
import type { ConsistencyOptions } from '../api/read-api.js'
import type { TopicDescription } from '../api/topic-api.js'
import { isGoetheError } from '../errors.js'
import { afterAllTimes } from './seek-options.js'
import { literally } from './star-topics.js'

/**
 * Adds these times to a description that lacks them, with two reads. An engine tells them only for a topic that is in
 * order, and a server of release 0.14 never does.
 */
export async function withTimeSpan(
  log: Pick<BasicLogApi, 'read'>,
  description: TopicDescription,
  options?: ConsistencyOptions,
): Promise<TopicDescription> {
  const { topic, first, last, latestTime, retention } = description
  if (first === undefined || latestTime !== undefined) return description
  const period = { until: afterAllTimes, limit: 1, consistency: options?.consistency }
  let isDamaged = false
  const ends = await Promise.all(
    [false, true].map((reverse) =>
      log
        .read(literally(topic), { reverse, ...period })
        .toArray()
        .catch((error: unknown) => {
          // An operator describes a damaged topic in order to trim it.
          if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
          isDamaged = true
          return []
        }),
    ),
  )
  // The first and the last event stand in for those that are damaged, or that a trim has taken meanwhile.
  // But they may have expired, and then no seek finds them.
  const standIns = isDamaged || retention?.ageMs === undefined ? [first, last] : []
  const times = [...standIns, ...ends.flat()].map(({ time }) => time.getTime())
  if (times.length === 0) return description
  description.earliestTime = new Date(Math.min(...times))
  description.latestTime = new Date(Math.max(...times))
  return description
}
