/**
 * Compares the topics of an export with those of a log, before the import changes anything. An import only adds events
 * at the end of a log. So it refuses an export with events that the log has lost, or that its retention has removed.
 *
 * A topic's `createdId` is the id of its first event ever. Two topics of one name with different ones are different
 * topics: one was deleted, and the other created later.
 */
import type { ExportHeader } from '../../../../contract/format/export-header.js'
import type { MarkedRange } from '../../../../contract/format/marked-ranges.js'
import {
  type TopicRecord,
  decodeTopicRecord,
  isSameRetention,
} from '../../../../contract/format/topic-record.js'
import { reading } from '../../../store/stored-entry.js'
import type { TrimContext } from '../../removal/trim-context.js'
import type { ExportedTopic } from '../../../../contract/backup/read-export.js'
import { topicRefusal } from '../../../../contract/backup/transfer-rules.js'

export type ExportedTopics = ReadonlyMap<string, ExportedTopic>

/** What an import has to do to the topics of the log. */
export interface TopicsPlan {
  /** The export lacks these topics, or has new ones with their names. */
  readonly deletions: string[]
  readonly trims: [topic: string, throughId: bigint][]
  /** The topics whose record differs, or is new. */
  readonly records: Map<string, TopicRecord>
  /** The log has deleted these topics of the export itself. */
  readonly skipped: Set<string>
}

/** Rejects with GOETHE_NOT_EMPTY if the log cannot get the events of the export. */
export async function planTopics(
  context: TrimContext,
  header: ExportHeader,
  exported: ExportedTopics,
): Promise<TopicsPlan> {
  const { store } = context
  const { topics } = store.keyspaces
  const hasNewEvents = header.lastId > context.lastId()
  // With neither new events nor a history, the export may be older than the retention of the log.
  const isCurrent = hasNewEvents || header.spans !== undefined
  const plan: TopicsPlan = { deletions: [], trims: [], records: new Map(), skipped: new Set() }
  const missing = new Map(exported)
  for await (const [key, value] of store.scan(topics.range())) {
    const topic = topics.text(key)
    const ours = reading('topics', key, topic, () => decodeTopicRecord(value))
    const theirs = exported.get(topic)
    // An incomplete import may have stored the record of a topic without its events.
    if (theirs?.record.createdId !== ours.createdId || ours.createdId > context.lastId()) {
      const createdId = theirs?.record.createdId ?? Infinity
      if (createdId !== ours.createdId && createdId > context.lastId()) plan.deletions.push(topic)
      continue
    }
    missing.delete(topic)
    const { trimmed, retention } = theirs.record
    if (isCurrent && trimmed.sequence < ours.trimmed.sequence && keepsLonger(theirs, ours)) {
      throw topicRefusal(
        topic,
        `lacks the sequences ${trimmed.sequence + 1} to ${ours.trimmed.sequence} in this log, and the ` +
          'exported log keeps them longer',
      )
    }
    const isTrimmed = trimmed.id > ours.trimmed.id
    if (isTrimmed) plan.trims.push([topic, trimmed.id])
    if (isTrimmed || !isSameRetention(retention, ours.retention))
      plan.records.set(topic, theirs.record)
  }
  for (const [topic, { record }] of missing) {
    if (record.createdId > context.lastId()) plan.records.set(topic, record)
    // The older events of the topic are gone, so newer ones cannot follow them.
    else if (hasNewEvents)
      throw topicRefusal(topic, 'was deleted in this log, but not in the exported log')
    else plan.skipped.add(topic)
  }
  return plan
}

/** Throws GOETHE_NOT_EMPTY if the export has an event for which an earlier one has given the log a placeholder. */
export function checkMarks(
  marked: readonly MarkedRange[],
  header: ExportHeader,
  exported: ExportedTopics,
): void {
  const mark = ownMarks(marked, header, exported).find(
    ({ lastId }) => lastId > header.after && lastId <= header.lastId,
  )
  if (mark === undefined) return
  throw topicRefusal(
    mark.topic,
    `has a placeholder for the lost event ${mark.lastId} in this log, but the export has that event`,
  )
}

/** The log's placeholders (*marks*) for events that the exported log has neither removed nor lost itself. */
export function ownMarks(
  marked: readonly MarkedRange[],
  header: ExportHeader,
  exported: ExportedTopics,
): MarkedRange[] {
  return marked.filter(({ topic, firstId, lastId: id }) => {
    const record = exported.get(topic)?.record
    if (record === undefined || record.createdId > id || record.trimmed.id >= id) return false
    return firstId <= header.lastId && !isMarked(header.marked, topic, id)
  })
}

export function isMarked(ranges: readonly MarkedRange[], topic: string, id: bigint): boolean {
  return ranges.some((range) => range.topic === topic && range.firstId <= id && id <= range.lastId)
}

/** True if the log has a retention, and the export lifts one of its limits or holds trimmed events. */
function keepsLonger({ record, heldId }: ExportedTopic, ours: TopicRecord): boolean {
  if (ours.retention === null) return false
  if (heldId !== undefined && heldId < ours.trimmed.id) return true
  return (['ageMs', 'bytes', 'count'] as const).some(
    (limit) => (record.retention?.[limit] ?? Infinity) > (ours.retention?.[limit] ?? Infinity),
  )
}
