/**
 * The first phase of `verify` over the entries. It decodes each *block*, a stored value with consecutive events of a
 * topic, and checks that ids and sequences go on without a gap. It also works out what the time index should say, which
 * has one entry for each topic and *interval* of time, so that a later phase can compare the two.
 */
import { Block } from '../../../../contract/format/block.js'
import { timeIndexEntriesOf } from '../../../format/block-intervals.js'
import { type TimeIndexEntry, intervalStart } from '../../../format/time-index-entry.js'
import { nothingTrimmed } from '../../../../contract/format/topic-record.js'
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { type Phase, type VerifyReads, problem } from './verify-reads.js'
import { decoded } from '../../../store/stored-entry.js'
import { type Damage, rangeText } from '../../../store/damaged-range.js'

/** What the blocks of a topic say about one interval of the time index. */
export interface Interval extends TimeIndexEntry {
  type: 'interval'
  topic: string
  start: bigint
  /** True if no event of the interval is visible any more. */
  isTrimmed: boolean
  /** False if a damaged block follows, which may hold more events of the interval. */
  isComplete: boolean
}

interface FoundBlock {
  type: 'block'
  topic: string
  lastId: bigint
  /** True if the block has attributes or is merged: readers then need more than its name to find its events. */
  isSearched: boolean
  /** Undefined if it is damaged. */
  block: Block | undefined
  trimmedId: bigint
}

/** The progress of the check of a topic's blocks. */
interface TopicWalk {
  topic: string
  trimmedId: bigint
  lastId: bigint
  /** -1 after a damaged block, until the next one. */
  lastSequence: number
  bytes: number
  /** The expected time index entry of the last interval. */
  pending: (TimeIndexEntry & { start: bigint }) | undefined
}

/**
 * Reads the blocks of all topics in order. Yields each of them, the intervals that they form, and
 * their problems.
 */
export async function* checkBlocks(
  reads: VerifyReads,
  intervalNs: bigint,
  phase: Phase,
): AsyncGenerator<VerifyStep | FoundBlock | Interval> {
  const { events } = reads.keyspaces
  let walk: TopicWalk | undefined
  let damage: Damage | undefined
  for await (const entry of reads.walk(events, phase)) {
    // Between the entries, the walk yields steps for the caller of `verify`.
    if (!Array.isArray(entry)) {
      yield entry
      continue
    }
    const [key, value] = entry
    const { topic, id } = events.topicAndId(key)
    if (walk?.topic !== topic) {
      if (walk !== undefined) yield* endOfInterval(walk, intervalNs)
      const record = await reads.record(topic)
      if (record === undefined) {
        const message = 'The topic has events, but its topic record is missing'
        yield problem('topics', topic, key, message)
      }
      const trimmed = record?.trimmed ?? nothingTrimmed
      const { sequence: lastSequence, bytes } = trimmed
      walk = { topic, trimmedId: trimmed.id, lastId: 0n, lastSequence, bytes, pending: undefined }
    }
    const block = decoded(() => {
      const read = Block.decode(topic, value)
      read.events()
      return read
    })
    const isSearched = block instanceof Block && (block.hasAttributes || block.isMerged)
    const intact = block instanceof Error ? undefined : block
    yield { type: 'block', topic, lastId: id, isSearched, block: intact, trimmedId: walk.trimmedId }
    if (block instanceof Error) {
      if (walk.lastSequence >= 0) damage = await reads.damageAround({ topic, lastId: id })
      const affected = damage === undefined ? '' : `; this costs ${rangeText(damage)}`
      yield problem('events', topic, key, `The block cannot be read: ${block.message}${affected}`)
      // After a damaged block, the next block sets the expected sequence.
      walk.lastSequence = -1
      continue
    }
    for (const message of problemsOf(walk, block, id)) yield problem('events', topic, key, message)
    for (const interval of timeIndexEntriesOf(block, intervalNs, walk.bytes)) {
      if (walk.pending?.start !== interval.start) yield* endOfInterval(walk, intervalNs)
      walk.pending = interval
      walk.bytes = interval.bytes
    }
    walk.lastId = block.lastId
    walk.lastSequence = block.lastSequence
  }
  if (walk !== undefined) yield* endOfInterval(walk, intervalNs)
}

function* problemsOf(walk: TopicWalk, block: Block, id: bigint): Generator<string> {
  if (block.lastId !== id) yield `The block ends with event ${block.lastId}`
  const expected = walk.lastSequence + 1
  const begins = block.firstSequence
  // A trim may leave its events in the topic's first block, which then begins before the expected sequence.
  const partlyTrimmed =
    begins <= expected && block.lastSequence >= expected - 1 && walk.lastId === 0n
  if (walk.lastSequence >= 0 && begins !== expected && !partlyTrimmed) {
    yield `The block starts with sequence ${begins} instead of ${expected}`
  }
  if (block.firstId <= walk.lastId) yield 'The block overlaps the one before it'
}

function* endOfInterval(walk: TopicWalk, intervalNs: bigint): Generator<Interval> {
  const { topic, pending, trimmedId, lastSequence } = walk
  // A trim removes the entries of earlier intervals, although a block may have events of several.
  if (pending === undefined || pending.start < intervalStart(trimmedId, intervalNs)) return
  const isTrimmed = pending.lastId <= trimmedId
  yield { type: 'interval', topic, ...pending, isTrimmed, isComplete: lastSequence >= 0 }
}
