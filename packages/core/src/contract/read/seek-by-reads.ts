/** An engine seeks in one topic, without a query. Every other seek is a read of one event, on any log. */
import type { BasicLogApi } from '../api/api.js'
import type { LogEvent } from '../api/log-event.js'
import type { ReadOptions, ReadTopics, SeekOptions } from '../api/read-api.js'
import { type CheckedSeek, closerOf } from './seek-options.js'
import { literally } from './star-topics.js'

/** The topic in which an engine can make this seek by itself; undefined if it takes `seekByReads`. */
export function plainTopicOf(
  topics: ReadTopics,
  { from, nearest }: CheckedSeek,
  { match }: SeekOptions,
): string | undefined {
  if (typeof topics !== 'string' || topics === '*' || match !== undefined) return undefined
  // An engine looks a cursor up only for a search forwards.
  return from.type === 'cursor' && nearest === 'previous' ? undefined : topics
}

export async function seekByReads(
  log: Pick<BasicLogApi, 'read' | 'cursor'>,
  topics: ReadTopics,
  { from, start, nearest, comparesTimes, consistency }: CheckedSeek,
  { match }: SeekOptions,
): Promise<LogEvent | undefined> {
  const first = async (options: ReadOptions): Promise<LogEvent | undefined> =>
    (await log.read(literally(topics), { limit: 1, consistency, ...options }).toArray())[0]
  if (nearest === 'previous' || from.type === 'end')
    return first({ from: start, match, reverse: true })
  if (nearest === 'next' || from.type === 'start') return first({ from: start, match })
  let id: bigint | undefined
  if (from.type === 'id') id = from.id
  else if (from.type === 'sequence') id = (await first({ from: start }))?.id
  else id = ((await log.cursor(topics, from.consumer).position({ consistency }))?.id ?? 0n) + 1n
  // The topic has not reached the sequence.
  if (id === undefined) return first({ from: start, match, reverse: true })
  const [previous, next] = await Promise.all([
    first({ from: { before: id }, match }),
    first({ from: id, match }),
  ])
  return closerOf(previous, next, id, comparesTimes)
}
