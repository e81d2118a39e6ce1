/** Stores the retention of topics, and passes it on to their default dead-letter topics. */
import type { Retention } from '../../../contract/api/topic-api.js'
import {
  followsSource,
  letterRetention,
  letterTopicOf,
  orphanedRetention,
} from '../../../contract/consumer/letter-topic.js'
import { encodeTopicRecord, isSameRetention } from '../../../contract/format/topic-record.js'
import type { StoreOperation } from '../../store/store.js'
import type { TrimContext } from '../trim-context.js'

/** The retentions that a call has stored, by their topics. */
type Stored = Map<string, Retention | null>

/**
 * Stores the retention of a topic, which need not have events yet. Its dead-letter topic follows, unless somebody has given
 * that another retention.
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
      await addFollowers(context, stored, topic, before, retention)
      return operationsOf(context, stored)
    },
    // A program that has started on an empty log must not keep a backup out of it.
    () => (isNew && context.lastId() > 0n ? 'edit' : undefined),
  )
  return stored
}

/** Lets `remove` delete a topic. A dead-letter topic that has followed it keeps its limits, and will follow a new topic with that name. */
export async function deleteWithRetention(
  context: TrimContext,
  topic: string,
  remove: () => Promise<void>,
): Promise<void> {
  const inherited = letterRetention(await retentionOf(context, topic))
  await remove()
  const stored: Stored = new Map()
  const letters = letterTopicOf(topic)
  // Most deletions change nothing here, and must not cost another commit.
  if (inherited === null || (await context.states.load(letters)).record === undefined) return
  await context.committer.change(
    async () => {
      if (isSameRetention((await retentionOf(context, letters)) ?? null, inherited))
        stored.set(letters, orphanedRetention(inherited))
      return operationsOf(context, stored)
    },
    () => (stored.size > 0 ? 'edit' : undefined),
  )
}

/** Adds the dead-letter topics that follow a change of a topic's retention. A consumer of dead letters makes dead letters too. */
async function addFollowers(
  context: TrimContext,
  stored: Stored,
  topic: string,
  before: Retention | null,
  after: Retention | null,
): Promise<void> {
  const inherited = letterRetention(after)
  if (isSameRetention(letterRetention(before), inherited)) return
  const letters = letterTopicOf(topic)
  const own = await retentionOf(context, letters)
  if (own === undefined || !followsSource(own, before)) return
  stored.set(letters, inherited)
  await addFollowers(context, stored, letters, own, inherited)
}

/** Lets `write` append a dead letter of `source` to the default topic, and resolves with that topic. */
export async function writeDefaultLetter(
  context: TrimContext,
  source: string,
  write: (topic: string) => Promise<void>,
  onRetention: (topic: string, retention: Retention | null) => void,
): Promise<string> {
  const { states } = context
  // The write of the letter reports a broken store.
  const state = states.peek(source) ?? (await states.load(source).catch(() => undefined))
  const isBounded = letterRetention(state?.record?.retention) !== null
  const topic = letterTopicOf(source)
  // Most letters change nothing, and must not cost a commit of their own.
  const mayBeFirst = isBounded && states.peek(topic)?.record === undefined
  const inherited = mayBeFirst
    ? inheritRetention(context, source, topic).then(
        (stored) => stored.forEach((retention) => onRetention(topic, retention)),
        () => undefined,
      )
    : undefined
  await Promise.all([inherited, write(topic)])
  return topic
}

/** Gives a dead-letter topic that has neither events nor a retention that of its source. Call it before the letter's write. */
async function inheritRetention(
  context: TrimContext,
  source: string,
  topic: string,
): Promise<Stored> {
  const { cursors, committer } = context
  const stored: Stored = new Map()
  while (cursors.importEnd !== undefined) await cursors.importEnd
  await committer.change(
    async () => {
      const retention = letterRetention(await retentionOf(context, source))
      if (retention !== null && (await retentionOf(context, topic)) === undefined)
        stored.set(topic, retention)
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
