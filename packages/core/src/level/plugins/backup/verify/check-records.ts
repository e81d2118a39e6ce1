import { readPendingErasure } from '../../../store/erasure-records.js'
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { partsOfName } from '../../../../contract/arguments/waiting-position.js'
import { ProducerResults } from '../../../../contract/format/producers.js'
import { decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import {
  decodeCommitLabels,
  decodePart,
  decodeSection,
  readKey,
} from '../../../labels/label-records.js'
import { type Problem, type VerifyReads, problem } from './verify-reads.js'
import { decoded } from '../../../store/stored-entry.js'
import { dueKey, isWaitingKey, nameOfKey, storedPosition } from '../../../store/waiting-entries.js'
import { RecordReader } from '../../../../contract/format/record.js'

/** Checks that the label index can be read. */
export function checkLabels(reads: VerifyReads): AsyncGenerator<VerifyStep> {
  const { labels } = reads.keyspaces
  return reads.each(labels, 'index', async ([key, value]) => {
    const { kind, level, id: lastId } = readKey(labels, key)
    const read = decoded(() => {
      if (kind === 'c') return decodeCommitLabels(value)
      if (kind === 'p') return decodePart(value)
      return kind === 's' ? decodeSection({ level, lastId }, value) : undefined
    })
    if (!(read instanceof Error)) return []
    const message = `The label index cannot be read: ${read.message}`
    return [problem('labels', undefined, key, message)]
  })
}

/** Checks that the records of the log, its topics and its producers can be read. */
export async function* checkRecords(reads: VerifyReads): AsyncGenerator<VerifyStep> {
  const { meta, topics, producers } = reads.keyspaces
  yield* reads.each(meta, 'records', async ([key, value]) => {
    // An empty pending erasure stands for all events.
    if (value.length === 0 && readPendingErasure(reads, [key, value]) !== undefined) return []
    const record = decoded(() => new RecordReader(value))
    if (!(record instanceof Error))
      return isWaitingKey(reads, key) ? checkDue(reads, key, value) : []
    return [problem('meta', undefined, key, `The record cannot be read: ${record.message}`)]
  })
  yield* reads.each(topics, 'records', async ([key, value]) => {
    const record = decoded(() => decodeTopicRecord(value))
    if (!(record instanceof Error)) return []
    const message = `The record cannot be read: ${record.message}`
    return [problem('topics', topics.text(key), key, message)]
  })
  yield* reads.each(producers, 'records', async ([key, value]) => {
    const results = decoded(() => new ProducerResults(value).all())
    if (!(results instanceof Error)) return []
    const { topic, name } = producers.names(key)
    const message = `The results of producer '${name}' cannot be read: ${results.message}`
    return [problem('producers', topic, key, message)]
  })
}

/** A scheduled event has a second entry, by its time. Without that, it would never become due. */
async function checkDue(
  reads: VerifyReads,
  key: Uint8Array,
  record: Uint8Array,
): Promise<Problem[]> {
  if (!reads.isOneMoment) return []
  const name = nameOfKey(reads, key)
  const position = storedPosition(name, record)
  if (position !== undefined && (await reads.get(dueKey(reads, position))) !== undefined) return []
  const { topic, key: eventKey } = partsOfName(name)
  return [
    problem('meta', topic, key, `The scheduled event '${eventKey}' lacks the entry of its time`),
  ]
}
