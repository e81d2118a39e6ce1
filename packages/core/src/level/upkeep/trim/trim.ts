/**
 * Removes a topic's oldest events. The topic's record stores the last removed event, so a trim is
 * exact to the event; a block is deleted once all of its events are removed. Each step deletes a
 * limited number of blocks in one atomic batch, so a crash between two steps leaves a shorter trim.
 */
import type { TrimResult } from '../../../contract/api/topic-api.js'
import { hasOpenReplays } from '../../../contract/removal/open-replays.js'
import { planTrim } from './trim-plan.js'
import { firstHold, firstReplayHold, hasEventThrough, holderOf } from '../trim-holds.js'
import {
  type DeleteConditions,
  hasOtherLastEvent,
  hasScheduledEvents,
  isHeldTopic,
} from '../../../contract/removal/delete-conditions.js'
import type { Effect } from '../../history/span-writer.js'
import { deltasPrefix } from '../../store/cursor-entries.js'
import { noteDeletion } from '../../store/deletion-notes.js'
import { within } from '../../store/keyspace.js'
import { producerExpiryMs, queueBytesPerPayload } from '../../../contract/limits.js'
import { deletesPerBatch } from '../../tuning.js'
import { ProducerResults } from '../../../contract/format/producers.js'
import type { StoreOperation } from '../../store/store.js'
import { existingTopic } from '../../read/topic-catalog.js'
import { encodeTopicRecord } from '../../../contract/format/topic-record.js'
import { decoded } from '../../store/stored-entry.js'
import type { TopicState } from '../../state/topic-state.js'
import {
  bareLettersPrefix,
  letterTopicNotes,
  lettersPrefix,
  redactionsPrefix,
} from '../../store/erasure-records.js'
import {
  eraseFormerWaiting,
  hasWaiting,
  removeWaitingOf,
  waitingRemains,
} from '../erasure/waiting-events.js'
import type { TrimContext } from '../trim-context.js'
import { TrimLosses } from './trim-losses.js'

/** Removes the events with an id up to `throughId`, but none that a consumer holds. */
export async function trimTopic(
  context: TrimContext,
  topic: string,
  throughId: bigint,
  effect: Effect | undefined,
): Promise<TrimResult> {
  await existingTopic(context.states, topic)
  const losses = new TrimLosses(context, topic)
  let count = 0
  let heldBy: string | undefined
  for (let isDone = false; !isDone;) {
    const holds = context.holds()
    const hold = await firstHold(context, topic, throughId)
    heldBy = hold !== undefined && hold.id < throughId ? hold.consumer : undefined
    const through = heldBy === undefined ? throughId : hold!.id
    const mayTrim = (): boolean => context.holds() === holds
    while (mayTrim() && !isDone) {
      const step = await trimStep(context, topic, through, effect, mayTrim, losses)
      count += step.count
      isDone = step.isDone
    }
  }
  losses.tellWorkers()
  if (heldBy !== undefined && !(await hasEventThrough(context, topic, throughId)))
    heldBy = undefined
  await removeExpiredProducers(context, topic)
  const { sequence } = (await context.states.load(topic)).trimmed
  return { count, throughSequence: sequence, heldBy }
}

/** Like `trimTopic`, but ignores cursors with `hold`. */
export async function trimThrough(
  context: TrimContext,
  topic: string,
  throughId: bigint,
): Promise<void> {
  while (!(await trimStep(context, topic, throughId, 'edit')).isDone);
  await removeExpiredProducers(context, topic)
}

interface DeleteSteps {
  /** Refuses while dead letters of the topic wait for their consumer. */
  keepsReplays?: boolean
  /** Runs once the events up to this id are gone. */
  eraseCopies?: (throughId: bigint) => Promise<void>
}

/** Deletes a topic with everything that belongs to it. */
export async function deleteTopic(
  context: TrimContext,
  topic: string,
  { lastId: expected, ifUnused = false }: Partial<DeleteConditions> = {},
  { keepsReplays = false, eraseCopies }: DeleteSteps = {},
): Promise<void> {
  const mayWait = (): boolean => context.format.has('schedules')
  if (!mayWait() || !(await hasWaiting(context, topic))) {
    // A topic that never had an event may still have old copies of scheduled events in the files.
    const isMissing = (await context.states.load(topic)).record === undefined
    if (isMissing && mayWait()) await eraseFormerWaiting(context, topic)
    if (!context.earlyRetentions.byTopic.has(topic)) await existingTopic(context.states, topic)
  }
  let done = false
  while (!done) {
    const { lastId } = await context.states.load(topic)
    if (expected !== undefined && lastId !== expected) throw hasOtherLastEvent(topic, lastId)
    if (ifUnused) await assertUnused(context, topic)
    await (keepsReplays ? trimUnlessReplayed : trimThrough)(context, topic, lastId)
    if (mayWait() && !ifUnused) await removeWaitingOf(context, topic)
    await eraseCopies?.(lastId)
    let operations: StoreOperation[] = []
    let removesWaiting = false
    await context.committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      alone: true,
      prepare: async () => {
        const state = await context.states.load(topic)
        done = state.lastId === lastId && state.trimmed.sequence === state.lastSequence
        if (ifUnused) await assertUnused(context, topic)
        operations = done ? await remains(context, state) : []
        if (done && mayWait()) operations = operations.concat(await waitingRemains(context, topic))
        removesWaiting = done && mayWait() && (await hasWaiting(context, topic))
      },
      operations: () => {
        if (done) context.forgetCursors(topic)
        return operations
      },
      effect: () => (removesWaiting ? 'change' : 'edit'),
    })
  }
}

/** Rejects with GOETHE_CONFLICT if a dead letter of the topic went back and is not handled. */
async function trimUnlessReplayed(
  context: TrimContext,
  topic: string,
  throughId: bigint,
): Promise<void> {
  for (let isDone = false; !isDone;) {
    const holds = context.holds()
    const { consumer } = (await firstReplayHold(context, topic)) ?? {}
    if (consumer !== undefined) throw hasOpenReplays(topic, consumer)
    isDone = (await trimStep(context, topic, throughId, 'edit', () => context.holds() === holds))
      .isDone
  }
}

async function assertUnused(context: TrimContext, topic: string): Promise<void> {
  const consumer = await holderOf(context, topic)
  if (consumer !== undefined) throw isHeldTopic(topic, consumer)
  if (await hasWaiting(context, topic)) throw hasScheduledEvents(topic)
}

interface TrimStep {
  /** Number of events that this step removed. */
  count: number
  /** Nothing is left to remove. */
  isDone: boolean
}

/** Removes some blocks, or none if it may not when its turn comes. */
function trimStep(
  context: TrimContext,
  topic: string,
  throughId: bigint,
  effect: Effect | undefined,
  mayTrim = (): boolean => true,
  losses?: TrimLosses,
): Promise<TrimStep> {
  const { store, states, committer, rewrites } = context
  return rewrites.run(async () => {
    const plan = await planTrim(context, await states.load(topic), throughId)
    if (plan === undefined) return { count: 0, isDone: true }
    const lost = (await losses?.count(plan.trimmed)) ?? []
    let step: TrimStep = { count: 0, isDone: false }
    await committer.change(
      async () => {
        const { record } = await states.load(topic)
        if (record === undefined || !mayTrim()) return []
        context.onRemove(plan.changed, plan.trimmed.id)
        step = { count: plan.trimmed.sequence - record.trimmed.sequence, isDone: plan.isLast }
        const value = encodeTopicRecord({ ...record, trimmed: plan.trimmed })
        const notes = (await losses?.operations(lost)) ?? []
        return [
          ...plan.operations,
          ...notes,
          { type: 'put', key: store.keyspaces.topics.key(topic), value },
        ]
      },
      () => effect,
    )
    return step
  })
}

/**
 * Removes the producers of a topic that have not appended for a long time. Searches for them before the
 * commit, because there may be many, and appends would wait.
 */
async function removeExpiredProducers(context: TrimContext, topic: string): Promise<void> {
  const { store, committer } = context
  const before = context.now() - BigInt(producerExpiryMs) * 1_000_000n
  const isExpired = (value: Uint8Array): boolean => {
    const last = decoded(() => new ProducerResults(value).last)
    // A damaged record stays, so that a repeated append of its producer is not stored twice.
    if (last instanceof Error) return false
    return last === undefined || last.firstId < before
  }
  const expired: Uint8Array[] = []
  for await (const [key, value] of store.scan(
    within(store.keyspaces.producers.topicPrefix(topic)),
  )) {
    if (isExpired(value)) expired.push(key)
    if (expired.length === deletesPerBatch) break
  }
  if (expired.length === 0) return
  await committer.change(async () => {
    const values = await store.getMany(expired)
    // A producer may have appended meanwhile.
    const left = expired.filter((_, index) => {
      const value = values[index]
      return value !== undefined && isExpired(value)
    })
    return left.map((key): StoreOperation => ({ type: 'del', key }))
  })
}

/** Deletes the remaining entries of a topic whose events are all removed, and obliges the log to erase these. */
async function remains(
  { store, erasures, earlyRetentions, lastId }: TrimContext,
  state: TopicState,
): Promise<StoreOperation[]> {
  const { cursors, producers, topics } = store.keyspaces
  const operations: StoreOperation[] = [{ type: 'del', key: topics.key(state.topic) }]
  const prefixes = [
    state.eventsPrefix,
    state.timeIndexPrefix,
    cursors.topicPrefix(state.topic),
    deltasPrefix(store.keyspaces, state.topic),
    producers.topicPrefix(state.topic),
    redactionsPrefix(store, state.topic),
    lettersPrefix(store, state.topic),
    bareLettersPrefix(store, state.topic),
  ]
  for (const prefix of prefixes) {
    for await (const [key] of store.scan(within(prefix), { keysOnly: true })) {
      operations.push({ type: 'del', key })
    }
  }
  return [
    ...operations,
    ...earlyRetentions.operations(state.topic, null),
    ...(await letterTopicNotes(store, state.topic)),
    ...(await noteDeletion(store, state, lastId())),
    ...erasures.oblige([{ topic: state.topic, firstId: 0n, lastId: lastId() }]),
  ]
}
