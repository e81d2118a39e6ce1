/** Finds the topics in which an import leaves a log without events of the exported log, whoever has removed them. */
import type { MarkedRange } from '../../../../contract/format/marked-ranges.js'
import { decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import type { Store } from '../../../store/store.js'
import { reading } from '../../../store/stored-entry.js'
import type { ExportedTopics } from './import-topics.js'
import { lackingTopicsMax } from '../../../../contract/backup/transfer-rules.js'

/**
 * `lastId` is that of the log before the import. `marks` are this log's placeholders for events that the exported log
 * may have.
 */
export async function lackingTopics(
  store: Store,
  lastId: bigint,
  exported: ExportedTopics,
  marks: readonly MarkedRange[],
): Promise<string[]> {
  const { topics } = store.keyspaces
  const lacking = new Set<string>()
  for (const [topic, { record }] of exported) if (record.createdId <= lastId) lacking.add(topic)
  if (lacking.size === 0) return []
  for await (const [key, value] of store.scan(topics.range())) {
    const topic = topics.text(key)
    const ours = reading('topics', key, topic, () => decodeTopicRecord(value))
    const theirs = exported.get(topic)?.record
    if (theirs?.createdId === ours.createdId && ours.trimmed.sequence <= theirs.trimmed.sequence)
      lacking.delete(topic)
  }
  for (const { topic } of marks) lacking.add(topic)
  return [...lacking].slice(0, lackingTopicsMax)
}
