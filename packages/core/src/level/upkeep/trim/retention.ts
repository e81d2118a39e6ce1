/** Stores the retention of a topic. */
import type { Retention } from '../../../contract/api/topic-api.js'
import { assert } from '../../../contract/errors.js'
import { existingTopic } from '../../read/topic-catalog.js'
import { encodeTopicRecord } from '../../../contract/format/topic-record.js'
import { compareBytes } from '../../store/keyspace.js'
import type { TrimContext } from '../trim-context.js'

/** Stores the retention of a topic. Rejects with GOETHE_TOPIC_NOT_FOUND. */
export async function storeRetention(
  { store, states, committer }: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<void> {
  const key = store.keyspaces.topics.key(topic)
  // Many programs set the same retention at each start.
  let isNew = false
  await committer.change(
    async () => {
      const { record } = await existingTopic(states, topic)
      assert(record !== undefined, 'an existing topic has a record')
      const value = encodeTopicRecord({ ...record, retention })
      isNew = compareBytes(value, encodeTopicRecord(record)) !== 0
      return [{ type: 'put', key, value }]
    },
    () => (isNew ? 'edit' : undefined),
  )
}
