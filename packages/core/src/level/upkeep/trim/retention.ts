/** Stores the retention of topics, and passes their `ageMs` on to their default dead-letter topics. */
import type { Retention } from '../../../contract/api/topic-api.js'
import {
  type LetterTopic,
  letterTopicOf,
  withAge,
} from '../../../contract/consumer/letter-topic.js'
import { encodeTopicRecord, isSameRetention } from '../../../contract/format/topic-record.js'
import type { StoreOperation } from '../../store/store.js'
import type { TrimContext } from '../trim-context.js'

/** The retentions that a call has stored, by their topics. */
type Stored = Map<string, Retention | null>

/**
 * Stores the retention of a topic, which need not have events yet. Its dead-letter topic follows, unless that has another
 * `ageMs` than the topic had.
 */
export async function storeRetention(
  context: TrimContext,
  topic: string,
  retention: Retention | null,
): Promise<Stored> {
  const stored: Stored = new Map([[topic, retention]])
  // Many programs set the same retention at each start.
  let isNew = false
  await context.committer.change(
    async () => {
      const before = (await retentionOf(context, topic)) ?? null
      isNew = !isSameRetention(retention, before)
      if (retention?.ageMs !== before?.ageMs) {
        const letters = letterTopicOf(topic)
        const own = await retentionOf(context, letters)
        if (own !== undefined && own?.ageMs === before?.ageMs)
          stored.set(letters, withAge(own, retention?.ageMs))
      }
      return operationsOf(context, stored)
    },
    // A program that has started on an empty log must not keep a backup out of it.
    () => (isNew && context.lastId() > 0n ? 'edit' : undefined),
  )
  return stored
}

/** Gives a dead-letter topic without an `ageMs` that of a letter's source. Call it before the write of the letter. */
export async function storeLetterAge(
  context: TrimContext,
  source: string,
  { topic, ageMsMin }: LetterTopic,
): Promise<Stored> {
  const { states, cursors, committer } = context
  const stored: Stored = new Map()
  // Most letters change nothing, and must not cost a commit of their own.
  const known = states.peek(source)?.record
  if (known !== undefined && known.retention?.ageMs === undefined) return stored
  if (states.peek(topic)?.record?.retention?.ageMs !== undefined) return stored
  while (cursors.importEnd !== undefined) await cursors.importEnd
  await committer.change(
    async () => {
      const ageMs = (await retentionOf(context, source))?.ageMs
      const own = (await retentionOf(context, topic)) ?? null
      if (ageMs !== undefined && own?.ageMs === undefined)
        stored.set(topic, withAge(own, Math.max(ageMs, ageMsMin)))
      return operationsOf(context, stored)
    },
    () => (stored.size > 0 ? 'edit' : undefined),
  )
  return stored
}

/** Undefined for a topic that has neither events nor a retention. */
async function retentionOf(
  { states, earlyRetentions }: TrimContext,
  topic: string,
): Promise<Retention | null | undefined> {
  const { record } = await states.load(topic)
  return record === undefined ? earlyRetentions.byTopic.get(topic) : record.retention
}

async function operationsOf(
  { store, states, earlyRetentions }: TrimContext,
  retentions: Stored,
): Promise<StoreOperation[]> {
  const operations: StoreOperation[] = []
  for (const [topic, retention] of retentions) {
    const { record } = await states.load(topic)
    if (record !== undefined) {
      const value = encodeTopicRecord({ ...record, retention })
      operations.push({ type: 'put', key: store.keyspaces.topics.key(topic), value })
    }
    operations.push(...earlyRetentions.operations(topic, record === undefined ? retention : null))
  }
  return operations
}
