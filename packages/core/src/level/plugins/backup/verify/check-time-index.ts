import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { Block } from '../../../../contract/format/block.js'
import { decodeTimeIndexEntry } from '../../../format/time-index-entry.js'
import { appendId } from '../../../store/keyspace.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { type Interval, checkBlocks } from './check-blocks.js'
import { RecordSum } from './record-sum.js'
import { type Problem, type VerifyReads, problem } from './verify-reads.js'
import { decoded } from '../../../store/stored-entry.js'

/**
 * Checks that the time index has an entry for each interval with events, and no others. `intervals`
 * is the checksum of the intervals that the blocks form, without trimmed ones.
 */
export async function* checkTimeIndex(
  reads: VerifyReads,
  intervalNs: bigint,
  intervals: RecordSum,
): AsyncGenerator<VerifyStep> {
  const { index } = reads.keyspaces
  const indexed = new RecordSum()
  for await (const step of reads.walk(index, 'index')) {
    if (!Array.isArray(step)) {
      yield step
      continue
    }
    const [key, value] = step
    const { topic, id: start } = index.topicAndId(key)
    const entry = decoded(() => decodeTimeIndexEntry(value))
    if (entry instanceof Error) {
      yield problem('index', topic, key, `The time index entry cannot be read: ${entry.message}`)
      continue
    }
    const { lastId, lastSequence } = entry
    if (lastId < start || lastId >= start + intervalNs) {
      yield problem(
        'index',
        topic,
        key,
        'The time index entry refers to an event of another interval',
      )
    }
    if (lastId > ((await reads.record(topic))?.trimmed.id ?? 0n)) {
      indexed.add(topic, lastId, lastSequence)
    }
  }
  if (indexed.equals(intervals)) return
  for await (const step of checkBlocks(reads, intervalNs, 'index')) {
    if (step.type === 'progress') yield step
    if (step.type === 'interval') yield* compareInterval(reads, step)
  }
  yield* reads.each(index, 'index', (entry) => missingEvents(reads, entry))
}

/** Compares an interval of the blocks with its entry in the time index. */
export async function* compareInterval(
  reads: VerifyReads,
  { topic, start, lastId, lastSequence, isComplete }: Interval,
): AsyncGenerator<VerifyStep> {
  const key = appendId(reads.keyspaces.index.topicPrefix(topic), start)
  const value = await reads.get(key)
  const stored = value && decoded(() => decodeTimeIndexEntry(value))
  if (stored === undefined) {
    yield problem('index', topic, key, 'The time index entry of an interval with events is missing')
    return
  }
  // Unreadable entries are reported where the time index is read.
  if (stored instanceof Error || !isComplete) return
  if (stored.lastId !== lastId || stored.lastSequence !== lastSequence) {
    const message = `The time index says that the interval ends with event ${stored.lastId}, not ${lastId}`
    yield problem('index', topic, key, message)
  }
}

async function missingEvents(reads: VerifyReads, [key, value]: StoreEntry): Promise<Problem[]> {
  const { index, events } = reads.keyspaces
  const topic = index.topic(key)
  const entry = decoded(() => decodeTimeIndexEntry(value))
  if (entry instanceof Error) return []
  const record = await reads.record(topic)
  if (record !== undefined && entry.lastId <= record.trimmed.id) return []
  const gte = appendId(events.topicPrefix(topic), entry.lastId)
  const block = await reads.first({ gte, lt: events.rangeOf(`${topic}:`).lt! })
  const found = block && decoded(() => Block.decode(topic, block[1]))
  // An unreadable block is reported where the blocks are read.
  if (found instanceof Error || (found !== undefined && found.firstId <= entry.lastId)) return []
  const message = `The time index refers to event ${entry.lastId}, which is missing`
  return [problem('index', topic, key, message)]
}
