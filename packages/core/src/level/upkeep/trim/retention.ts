import type { Retention } from '../../../contract/api/topic-api.js'
import { encodeTopicRecord, isSameRetention } from '../../../contract/format/topic-record.js'
import type { TrimContext } from '../trim-context.js'

/** Stores the retention of a topic, which need not have events yet. */
export async function storeRetention(
  { store, states, committer, earlyRetentions, lastId }: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<void> {
  const key = store.keyspaces.topics.key(topic)
  // Many programs set the same retention at each start.
  let isNew = false
  await committer.change(
    async () => {
      const { record } = await states.load(topic)
      const before = record === undefined ? earlyRetentions.byTopic.get(topic) : record.retention
      isNew = !isSameRetention(retention, before ?? null)
      if (record === undefined) return earlyRetentions.operations(topic, retention)
      const value = encodeTopicRecord({ ...record, retention })
      return [{ type: 'put', key, value }, ...earlyRetentions.operations(topic, null)]
    },
    // A program that has started on an empty log must not keep a backup out of it.
    () => (isNew && lastId() > 0n ? 'edit' : undefined),
  )
}
