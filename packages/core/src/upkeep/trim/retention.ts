/** Checks and stores the retention of a topic. */
import type { Retention } from '../../api/topic-api.js'
import { checkNumber, checkOptions } from '../../arguments/arguments.js'
import { ArgumentError, assert } from '../../errors.js'
import { describeValue } from '../../arguments/names.js'
import { existingTopic } from '../../read/topic-catalog.js'
import { encodeTopicRecord } from '../../format/topic-record.js'
import { compareBytes } from '../../store/keyspace.js'
import type { TrimContext } from '../trim-context.js'

/** Throws ArgumentError for an invalid retention. */
export function checkRetention(retention: Retention | null): Retention | null {
  if (retention === null) return null
  if (typeof retention !== 'object') {
    throw new ArgumentError(
      `Retention must be { ageMs, bytes, count } or null; got ${describeValue(retention)}`,
    )
  }
  checkOptions(retention, ['ageMs', 'bytes', 'count'])
  const checked: Retention = {}
  for (const bound of ['ageMs', 'bytes', 'count'] as const) {
    if (retention[bound] === undefined) continue
    checked[bound] = checkNumber(bound, retention[bound], { default: 0, min: 1 })
  }
  if (Object.keys(checked).length === 0) {
    throw new ArgumentError('Retention needs at least one limit; to keep all events, pass null')
  }
  return checked
}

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
