import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { isOverSeveral } from '../../../../contract/arguments/cursor-topics.js'
import { Block } from '../../../../contract/format/block.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { loadCursor } from '../../../store/cursor-entries.js'
import { trailingId } from '../../../store/keyspace.js'
import { type VerifyReads, problem } from './verify-reads.js'
import { decoded } from '../../../store/stored-entry.js'

/** Checks that no cursor stands after the last event, and that its acknowledgements are in order. */
export function checkCursors(reads: VerifyReads): AsyncGenerator<VerifyStep> {
  const { cursors } = reads.keyspaces
  return reads.each(cursors, 'cursors', async ([key, value]) => {
    const { topic, name } = cursors.names(key)
    const cursor = await loadCursor(reads, key, value)
    if (cursor === undefined) return []
    if (cursor instanceof Error) {
      return [problem('cursors', topic, key, `The cursor cannot be read: ${cursor.message}`)]
    }
    const { record } = cursor
    const message = isOverSeveral(topic)
      ? await problemOverSeveral(reads, record)
      : await problemInTopic(reads, topic, record)
    if (message === undefined) return []
    return [problem('cursors', topic, key, `The cursor of '${name}' ${message}`)]
  })
}

async function problemInTopic(
  reads: VerifyReads,
  topic: string,
  record: CursorRecord,
): Promise<string | undefined> {
  const { topics, events } = reads.keyspaces
  if (record.sequence === 0 && record.acknowledged.length === 0) return undefined
  const topicRecord = await reads.get(topics.key(topic))
  if (topicRecord === undefined) return 'belongs to a topic that is missing'
  const last = await reads.first(events.rangeOf(`${topic}:`), true)
  if (last === undefined) return undefined
  const { id } = events.topicAndId(last[0])
  const block = decoded(() => Block.decode(topic, last[1]))
  if (block instanceof Error) return undefined
  if (record.id > id || record.sequence > block.lastSequence) {
    return `stands at sequence ${record.sequence}, but the last one is ${block.lastSequence}`
  }
  let before = record.sequence
  for (const { from, to } of record.acknowledged) {
    if (from <= before + 1 || to < from) return 'has acknowledgements that are not in order'
    if (to > block.lastSequence)
      return `has acknowledged ${to}, which is after the end of the topic`
    before = to
  }
  return undefined
}

async function problemOverSeveral(
  reads: VerifyReads,
  { id, ahead }: CursorRecord,
): Promise<string | undefined> {
  const { commits } = reads.keyspaces
  const last = await reads.first(commits.range(), true)
  const lastId = last === undefined ? 0n : trailingId(last[0])
  let before = id
  for (const { to } of ahead?.spans ?? []) {
    if (to <= before) return 'has acknowledgements that are not in order'
    before = to
  }
  return before > lastId ? `stands at event ${before}, but the last one is ${lastId}` : undefined
}
