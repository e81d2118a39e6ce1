/**
 * Stops a follower that a trim has overtaken while it was reconnecting. The engine watches trims only during one request
 * (see read-gaps.ts in core), and the log cannot tell when a trim has happened.
 *
 * So the first response has a *baseline*: the log's last id, beyond which no topic was trimmed yet. The client sends it
 * back when it continues. If a topic is then trimmed beyond both the baseline and the read's position, the read has
 * certainly lost that topic's last trimmed event. It returns the events before that one, and rejects if it must go on.
 */
import type { Clock, ReadOptions, ReadTopics } from '@goethe/core'
import { type CheckedTopics, beyondAllIds } from '@goethe/core/internal/arguments'
import { type CheckedRead, checkRead, firstTopic, missedByRead } from '@goethe/core/internal/read'
import { trimmedTopics } from '@goethe/core/internal/removal'
import { higher } from '@goethe/core/internal/time'
import { followsFromMovingStart } from './follower-start.js'
import type { BlockReader, ServedLog } from './served-log.js'

interface Server {
  readonly clock: Clock
  /** Set if other servers move the log's end without this one's knowledge. */
  readonly database?: unknown
}

interface FollowedRead {
  readonly topics: ReadTopics
  readonly options: ReadOptions
  /** What the client got with its first response; undefined for a new read. */
  readonly baseline: bigint | undefined
}

/** How a transport takes the events of a reader. */
interface Batching<Batch> {
  readonly batchesOf: (reader: BlockReader) => AsyncIterable<Batch>
  readonly countOf: (batch: Batch) => number
}

/** The last event that trims have removed from a topic. */
interface Loss {
  readonly topic: string
  readonly id: bigint
}

/** Returns the baseline for a new follower that must get all events, and undefined for any other read. */
export async function newBaseline(
  log: ServedLog,
  server: Server,
  read: FollowedRead,
): Promise<bigint | undefined> {
  if (read.baseline !== undefined || checkedFollower(server, read) === undefined) return undefined
  // A start that depends on the log's end has just asked for it.
  if (server.database !== undefined && !followsFromMovingStart(read.options)) await log.confirm()
  return log.status().lastId
}

/**
 * Returns the batches of a follower that continues with a baseline, and undefined for any other read. They end with
 * GOETHE_EVENT_NOT_FOUND at the first certain loss.
 */
export function continuedBatches<Batch>(
  log: ServedLog,
  server: Server,
  read: FollowedRead,
  { batchesOf, countOf }: Batching<Batch>,
): AsyncGenerator<Batch> | undefined {
  const { topics, options, baseline } = read
  if (baseline === undefined) return undefined
  const checked = checkedFollower(server, read)
  const firstId = checked && firstIdOf(checked)
  if (checked === undefined || firstId === undefined) return undefined
  const { to = beyondAllIds, limit } = checked.bounds

  const batchesFrom = async function* (from: bigint, left: number): AsyncGenerator<Batch> {
    // Ask before the read. A later trim may remove events that the read has fetched already.
    const loss = await firstLoss(log, checked.selector, higher(baseline, from - 1n))
    const isLost = loss !== undefined && loss.id < to
    const reader = log.read(topics, {
      ...options,
      from,
      to: isLost ? loss.id : options.to,
      limit: left === Infinity ? undefined : left,
    })
    for await (const batch of batchesOf(reader)) {
      left -= countOf(batch)
      yield batch
    }
    if (!isLost || left === 0) return
    // A deletion makes the topic's earlier trims irrelevant, and it begins with a trim itself.
    if (await isTrimmedAfter(log, loss.topic, loss.id - 1n)) throw missedByRead(loss.topic)
    yield* batchesFrom(loss.id, left)
  }
  return batchesFrom(firstId, limit)
}

function checkedFollower(server: Server, read: FollowedRead): CheckedRead | undefined {
  if (read.options.follow !== true) return undefined
  const checked = checkRead(read.topics, read.options, server.clock)
  return checked.bounds.refusesGaps ? checked : undefined
}

/** Undefined for a start that the log must look up, such as a sequence. The events before it are no loss. */
function firstIdOf({ from }: CheckedRead): bigint | undefined {
  if (from.type === 'start') return 0n
  return from.type === 'id' && from.time === undefined ? from.id : undefined
}

/**
 * Finds the lowest last trimmed id beyond an id. The log only tells which topics are trimmed beyond an id, so this takes
 * a binary search, but only after a loss. If a trim goes on meanwhile, the result lies within that trim.
 */
async function firstLoss(
  log: ServedLog,
  selector: CheckedTopics,
  afterId: bigint,
): Promise<Loss | undefined> {
  let topics = await topicsTrimmedAfter(log, selector, afterId)
  if (topics.length === 0) return undefined
  let [low, high] = [afterId, beyondAllIds]
  while (high - low > 1n) {
    const middle = (low + high) / 2n
    const searched = topics.length === 1 ? { type: 'topic' as const, topic: topics[0]! } : selector
    const later = new Set(await topicsTrimmedAfter(log, searched, middle))
    const earlier = topics.filter((topic) => !later.has(topic))
    if (earlier.length === 0) low = middle
    else [topics, high] = [earlier, middle]
  }
  return { topic: topics[0]!, id: high }
}

/** Under a prefix, dead letters and the server's own records do not count. */
async function topicsTrimmedAfter(
  log: ServedLog,
  selector: CheckedTopics,
  trimmedAfter: bigint,
): Promise<string[]> {
  if (selector.type === 'prefix')
    return await Array.fromAsync(trimmedTopics(log, selector.prefix, trimmedAfter))
  const names = selector.type === 'topic' ? [selector.topic] : selector.topics
  const areTrimmed = await Promise.all(names.map((name) => isTrimmedAfter(log, name, trimmedAfter)))
  return names.filter((_, at) => areTrimmed[at])
}

async function isTrimmedAfter(log: ServedLog, topic: string, id: bigint): Promise<boolean> {
  return (await firstTopic(log, topic, { trimmedAfter: id, deadLetters: true })) !== undefined
}
