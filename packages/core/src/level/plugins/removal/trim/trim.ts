/**
 * Removes a topic's oldest events. The topic's record stores the last removed event, so a trim is
 * exact to the event; a block is deleted once all of its events are removed. Each step deletes a
 * limited number of blocks in one atomic batch, so a crash between two steps leaves a shorter trim.
 * `trim-queue.ts` shares these steps among the trims that wait together.
 *
 * A *bounded hold* keeps an event only up to a certain age. An `effect` of 'edit' notes the trim in the log's history.
 * `unerased` remembers the topics whose trimmed bytes may still be in the files.
 */
import type { TrimResult } from '../../../../contract/api/topic-api.js'
import { firstHold, hasEventThrough } from '../trim-holds.js'
import type { Effect } from '../../../history/span-writer.js'
import { within } from '../../../store/keyspace.js'
import { producerExpiryMs } from '../../../../contract/limits.js'
import { deletesPerBatch } from '../../tuning.js'
import { ProducerResults } from '../../../../contract/format/producers.js'
import type { StoreOperation } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import type { TopicState } from '../../../state/topic-state.js'
import { dropPrevented } from './prevented-events.js'
import { TrimLosses } from './trim-losses.js'
import type { RemovalContext } from './trim-queue.js'
import { firstKeyId } from './young-keys.js'
import type { TrimContext } from '../trim-context.js'

/** How a trim of retention differs from one that a program calls. */
interface RetentionTrim {
  /** The trim ends early if this returns false before a write. */
  isWanted(state: TopicState): boolean
  /** Bounded holds keep only the events after this id. */
  readonly holdBoundId: bigint
  /** The trim stops before the first event after this id that has an idempotency key. */
  readonly keyBoundId: bigint
  /** True if the trim leaves the jobs of consumers whose hold nobody has set or released. */
  readonly sparesUndecided: boolean
}

/**
 * Removes the events with an id up to `wantedId`, but none that a consumer holds. With `losesLetters`, the unsettled dead
 * letters among them count as lost. A trim of the dead-letter topic itself discards them instead.
 */
export async function trimTopic(
  context: RemovalContext,
  topic: string,
  wantedId: bigint,
  effect: Effect | undefined,
  losesLetters: boolean,
  retention?: RetentionTrim,
): Promise<TrimResult> {
  const { states, cursors, trims } = context
  // The searches for holds and conditions would miss the events that arrive after them.
  const lastId = context.lastId()
  const throughId = wantedId < lastId ? wantedId : lastId
  const losses = new TrimLosses(context, topic, losesLetters)
  const boundId = retention?.holdBoundId ?? context.holdBoundId()
  let count = 0
  let heldBy: string | undefined
  /** Resolves with false if a new hold has stopped the trim. */
  const trimUpToHold = async (hasNewHold: () => boolean): Promise<boolean> => {
    const allowed = await allowedEnd(context, topic, throughId, boundId, retention)
    const { endId } = allowed
    heldBy = allowed.heldBy
    // A scheduled event whose `unless` finds one of these events would come after the trim, so it is dropped first.
    await dropPrevented(context, topic, endId, effect)
    const end = await trims.run({
      topic,
      throughId: endId,
      effect,
      mayGoOn: (state) => !hasNewHold() && retention?.isWanted(state) !== false,
      isOfRetention: retention !== undefined,
      losses,
    })
    count += end.count
    return end.status !== 'stopped' || !hasNewHold()
  }
  try {
    while (!(await cursors.holds.during(topic, trimUpToHold)));
  } catch (error) {
    // Some steps may have been written.
    context.unerased.note(topic, context.lastId())
    throw error
  }
  if (count > 0) context.unerased.note(topic, context.lastId())
  losses.tellWorkers()
  if (heldBy !== undefined && !(await hasEventThrough(context, topic, throughId)))
    heldBy = undefined
  await removeExpiredProducers(context, topic)
  const { sequence } = (await states.load(topic)).trimmed
  return { count, throughSequence: sequence, heldBy }
}

/** Where holds and young idempotency keys stop a trim up to `throughId`. Bounded holds keep only the events after `boundId`. */
export async function allowedEnd(
  context: TrimContext,
  topic: string,
  throughId: bigint,
  boundId: bigint,
  retention?: { readonly keyBoundId: bigint; readonly sparesUndecided?: boolean },
): Promise<{ endId: bigint; heldBy: string | undefined }> {
  const hold = await firstHold(context, topic, throughId, boundId, retention?.sparesUndecided)
  const heldBy = hold !== undefined && hold.id < throughId ? hold.consumer : undefined
  const endId = heldBy === undefined ? throughId : hold!.id
  const keyId = retention && (await firstKeyId(context, topic, retention.keyBoundId, endId))
  return keyId === undefined ? { endId, heldBy } : { endId: keyId - 1n, heldBy: undefined }
}

/** Like `trimTopic`, but ignores all holds. */
export async function trimThrough(
  context: RemovalContext,
  topic: string,
  throughId: bigint,
): Promise<void> {
  await context.trims.run({ topic, throughId, effect: 'edit' })
  context.unerased.note(topic, context.lastId())
  await removeExpiredProducers(context, topic)
}

/**
 * Removes the producers of a topic that have not appended for a long time. Searches for them before the
 * commit, because there may be many, and appends would wait.
 */
async function removeExpiredProducers(context: RemovalContext, topic: string): Promise<void> {
  const { store, committer, scans } = context
  const before = context.now() - BigInt(producerExpiryMs) * 1_000_000n
  const isExpired = (value: Uint8Array): boolean => {
    const last = decoded(() => new ProducerResults(value).last)
    // A damaged record stays, so that a repeated append of its producer is not stored twice.
    if (last instanceof Error) return false
    return last === undefined || last.firstId < before
  }
  const expired: Uint8Array[] = []
  for await (const [key, value] of scans.entries(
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
