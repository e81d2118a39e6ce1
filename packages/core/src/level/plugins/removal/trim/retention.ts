/**
 * Stores the retention of a topic: in the topic's record, or among the `earlyRetentions` while the topic has no events
 * and therefore no record.
 */
import type { Retention } from '../../../../contract/api/topic-api.js'
import { encodeTopicRecord, isSameRetention } from '../../../../contract/format/topic-record.js'
import type { TrimContext } from '../trim-context.js'

/** The topic need not have events yet. */
export async function storeRetention(
  context: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<void> {
  const { store, states, earlyRetentions } = context
  // Many programs set the same retention at each start.
  let isNew = false
  await context.committer.change(
    async () => {
      isNew = !isSameRetention(retention, await retentionOf(context, topic))
      const { record } = await states.load(topic)
      if (record === undefined) return earlyRetentions.operations(topic, retention)
      const value = encodeTopicRecord({ ...record, retention })
      const key = store.keyspaces.topics.key(topic)
      return [{ type: 'put', key, value }, ...earlyRetentions.operations(topic, null)]
    },
    // A program that has started on an empty log must not keep a backup out of it.
    () => (isNew && context.lastId() > 0n ? 'edit' : undefined),
  )
}

export async function retentionOf(
  { states, earlyRetentions }: TrimContext,
  topic: string,
): Promise<Retention | null> {
  const { record } = await states.load(topic)
  return record === undefined ? (earlyRetentions.byTopic.get(topic) ?? null) : record.retention
}
