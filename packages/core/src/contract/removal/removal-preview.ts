/**
 * Describes a removal before it happens. An engine finds its ends with the code that its trims and its retention use. This
 * file turns those ids into counts and times.
 */
import type { BasicLogApi } from '../api/api.js'
import type { LogEvent } from '../api/log-event.js'
import type { RemovalPreview } from '../api/preview-api.js'
import type { EventReader } from '../api/read-api.js'
import type { TopicDescription } from '../api/topic-api.js'
import { letterTopicOf } from '../consumer/letter-topic.js'
import { dateOf } from '../clock.js'
import { type OrderedReadOptions, logOrderKey } from '../read/exact-period.js'
import { literally } from '../read/star-topics.js'
import { aheadNsMax } from '../time/places.js'

export interface RemovalPlan {
  /** The events up to this id go now. */
  readonly throughId: bigint
  /** The events up to this id go once nothing delays them. */
  readonly dueId: bigint
  readonly heldBy: string | undefined
  /** For a trim by time, or an age: the events before this time are too old. */
  readonly before: bigint | undefined
  /** True if the id of each event of the topic tells its time. */
  readonly isInOrder: boolean
  /** The default dead letters up to this id go too. It is 0 if none does. */
  readonly lastLetterId: bigint
}

type PreviewedLog = Pick<BasicLogApi, 'read' | 'describe'>
type Read = (options: OrderedReadOptions) => EventReader

export async function previewOf(
  log: PreviewedLog,
  topic: string,
  { throughId, dueId, heldBy, before, isInOrder, lastLetterId }: RemovalPlan,
): Promise<RemovalPreview> {
  const read: Read = (options) => log.read(literally(topic), { ...options, skipTrimmed: true })
  const description = await log.describe(topic)
  const { count, last } = await countThrough(log, description, throughId)
  const due = dueId > throughId ? await countThrough(log, description, dueId) : { count }
  const delayedCount = due.count - count
  const keptCount = description.count - count
  const [earliestTime, latestTime] =
    last === undefined || isInOrder
      ? [last && description.first!.time, last?.time]
      : await timeSpanThrough(read, last.id)
  const letters = lastLetterId > 0n ? await log.describe(letterTopicOf(topic)) : undefined
  return {
    count,
    keptCount,
    throughSequence: description.last.sequence - keptCount,
    beforeId: last === undefined ? (description.first?.id ?? description.last.id) : last.id + 1n,
    earliestTime,
    latestTime,
    delayedCount,
    heldBy: delayedCount > 0 ? heldBy : undefined,
    leavesOlder: !isInOrder && before !== undefined && (await hasOlder(read, before, dueId)),
    deadLetterCount: letters ? (await countThrough(log, letters, lastLetterId)).count : 0,
  }
}

/** The number of a topic's events up to an id, and the last of them. */
async function countThrough(
  log: PreviewedLog,
  { topic, first, last: end }: TopicDescription,
  throughId: bigint,
): Promise<{ count: number; last?: LogEvent }> {
  if (first === undefined || throughId < first.id) return { count: 0 }
  const from = throughId < end.id ? throughId : end.id
  const [last] = await log.read(literally(topic), { from, reverse: true, limit: 1 }).toArray()
  return last === undefined ? { count: 0 } : { count: last.sequence - first.sequence + 1, last }
}

async function hasOlder(read: Read, time: bigint, afterId: bigint): Promise<boolean> {
  const from = afterId > 0n ? { after: afterId } : 'start'
  const period = { until: dateOf(time), from, limit: 1, [logOrderKey]: true } as const
  return (await read(period).toArray()).length > 0
}

/**
 * The earliest and the latest time among the events up to an id. A search in time order is short unless many late events
 * stay, and a scan is short unless many events go. So both run until the first one ends.
 */
async function timeSpanThrough(read: Read, lastId: bigint): Promise<(Date | undefined)[]> {
  let isOver = false
  const search = async (reverse: boolean): Promise<Date | undefined> => {
    // No event's time is further ahead of its id than this. `expired` includes events beyond a retention's age.
    const period = { until: dateOf(lastId + aheadNsMax), reverse, expired: true }
    for await (const { id, time } of read(period)) if (isOver || id <= lastId) return time
    return undefined
  }
  const scan = async (): Promise<(Date | undefined)[]> => {
    let [earliest, latest] = [Infinity, -Infinity]
    for await (const { id, time } of read({})) {
      if (isOver || id > lastId) break
      earliest = Math.min(earliest, time.getTime())
      latest = Math.max(latest, time.getTime())
    }
    return earliest > latest ? [] : [new Date(earliest), new Date(latest)]
  }
  const searches = [search(false), search(true)]
  const scanning = scan()
  try {
    return await Promise.race([Promise.all(searches), scanning])
  } finally {
    isOver = true
    await Promise.allSettled([...searches, scanning])
  }
}
