/**
 * Writes one *step* of several trims: the plans of their topics, as one atomic batch. Most reads come before the
 * commit, while appends go on. Within the commit, each topic confirms that it may still lose its events. A topic that
 * refuses or fails leaves the batch, and the others go on.
 */
import { encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { queueBytesPerPayload } from '../../../../contract/limits.js'
import type { Effect } from '../../../history/span-writer.js'
import type { TopicState } from '../../../state/topic-state.js'
import { noteDeletions } from '../../../store/deletion-notes.js'
import { SharedScans } from '../../../store/shared-scans.js'
import type { StoreOperation } from '../../../store/store.js'
import { deletesPerBatch } from '../../tuning.js'
import type { TrimContext } from '../trim-context.js'
import { withoutBlocks } from './commit-edit.js'
import type { CommitKeys } from './commit-keys.js'
import type { TopicRemains } from './topic-remains.js'
import type { StepLoss, TrimLosses } from './trim-losses.js'
import { type TrimPlan, planTrim } from './trim-plan.js'
import { backInOrder } from './trimmed-times.js'

/** Asks for the removal of a topic's events up to an id. */
export interface TrimOrder {
  readonly topic: string
  readonly throughId: bigint
  /** How the log's history counts the step. A 'change' makes the log refuse an import, and an 'edit' does not. */
  readonly effect: Effect | undefined
  /** The commit of each step asks this. After false, the order removes nothing more. */
  readonly mayGoOn?: ((state: TopicState) => boolean) | undefined
  /** Such an order lets the first steps of calls go ahead. */
  readonly isOfRetention?: boolean | undefined
  /** The steps of a deletion stop no read. */
  readonly isOfDeletion?: boolean | undefined
  /** Counts the events that cursors lose unhandled, and stores that in their records. */
  readonly losses?: TrimLosses | undefined
  /** If this is set, the last step also deletes the topic, unless it has got a later event that must stay. */
  readonly deletion?: TopicRemains | undefined
}

export interface StepPart {
  readonly order: TrimOrder
  /** Undefined if no event is left to remove. */
  readonly plan: TrimPlan | undefined
}

export interface StepOutcome {
  /** The number of events that the step has removed. */
  readonly count: number
  readonly status: 'more' | 'trimmed' | 'deleted' | 'stopped'
}

/** Resolves with the outcome of each part, and never rejects. */
export async function writeStep(
  context: TrimContext,
  commits: CommitKeys,
  parts: readonly StepPart[],
): Promise<PromiseSettledResult<StepOutcome>[]> {
  const changes = parts.map((part) => new TopicChange(context, part))
  await Promise.all(changes.map((change) => change.prepare()))
  const open = changes.filter(({ result }) => result === undefined)
  try {
    if (open.length > 0) await write(context, commits, open)
  } catch (error) {
    for (const change of open) change.fail(error)
  }
  return changes.map(({ result }) => result!)
}

async function write(
  context: TrimContext,
  commits: CommitKeys,
  changes: readonly TopicChange[],
): Promise<void> {
  const { store, committer } = context
  let shared = await sharedOperations(context, commits, changes)
  let confirmed: readonly TopicChange[] = []
  let deleted: TopicState[] = []
  let notes: StoreOperation[] = []
  await committer.commit({
    parts: [],
    bytes: queueBytesPerPayload,
    alone: true,
    prepare: async () => {
      // Appends wait now, so these reads must not queue behind those of other calls.
      const scans = new SharedScans(store)
      await Promise.all(changes.map((change) => change.confirm(scans)))
      confirmed = changes.filter(({ isConfirmed }) => isConfirmed)
      if (confirmed.length < changes.length || confirmed.some(({ hasNewPlan }) => hasNewPlan))
        shared = await sharedOperations(context, commits, confirmed)
      deleted = confirmed.flatMap((change) => change.deleted ?? [])
      notes = await noteDeletions(store, deleted, context.lastId())
      for (const change of confirmed) await change.addLosses()
    },
    operations: () => {
      for (const { topic } of deleted) context.cursors.forgetTopic(topic)
      return [...confirmed.flatMap(({ operations }) => operations), ...shared, ...notes]
    },
    effect: () => strongest(confirmed.map(({ effect }) => effect)),
  })
}

/**
 * Updates the records that many topics share: the packs, which are second copies of small blocks, the commits, which
 * list blocks, and the counts in the lists of events that are out of order.
 */
async function sharedOperations(
  context: TrimContext,
  commits: CommitKeys,
  changes: readonly TopicChange[],
): Promise<StoreOperation[]> {
  const plans = changes.flatMap(({ plan }) => plan ?? [])
  const gone = plans.flatMap((plan) => plan.gone)
  return [
    ...(await context.packs.without(plans.flatMap(({ changed }) => changed))),
    ...(await withoutBlocks(context.store, commits, gone, context.lastId())),
    ...context.timeMerges.countRemoved(plans.flatMap(({ disordered }) => disordered)),
  ]
}

function strongest(effects: readonly (Effect | undefined)[]): Effect | undefined {
  return effects.includes('change') ? 'change' : effects.find((effect) => effect !== undefined)
}

/** What a step does to one topic. */
class TopicChange {
  plan: TrimPlan | undefined
  hasNewPlan = false
  /** Undefined while the commit has yet to decide. */
  result: PromiseSettledResult<StepOutcome> | undefined
  isConfirmed = false
  operations: StoreOperation[] = []
  effect: Effect | undefined
  /** The last state of the topic, if this step deletes it. */
  deleted: TopicState | undefined
  readonly #context: TrimContext
  readonly #order: TrimOrder
  readonly #deletion: TopicRemains | undefined
  #losses: readonly StepLoss[] = []

  constructor(context: TrimContext, { order, plan }: StepPart) {
    this.plan = plan
    this.#context = context
    this.#order = order
    this.#deletion = plan?.isLast === false ? undefined : order.deletion
  }

  /** Reads what the commit needs, while appends go on. */
  async prepare(): Promise<void> {
    try {
      if (this.#deletion !== undefined) await this.#deletion.prepare()
      else if (this.plan === undefined) this.#end(0, 'trimmed')
      else this.#losses = (await this.#order.losses?.count(this.plan.trimmed)) ?? []
    } catch (error) {
      this.fail(error)
    }
  }

  /** Decides within the commit. */
  async confirm(scans: SharedScans): Promise<void> {
    const { store, states, format } = this.#context
    const { topic, effect, mayGoOn } = this.#order
    let { throughId } = this.#order
    try {
      const state = await states.load(topic)
      if (mayGoOn?.(state) === false) return this.#end(0, 'stopped')
      if (this.#deletion?.takesNewEvents && state.lastId > throughId) {
        throughId = state.lastId
        await this.#planAgain(state)
      }
      const { plan } = this
      const trimmed = plan?.trimmed ?? state.trimmed
      const isEmpty = state.lastId === throughId && trimmed.sequence === state.lastSequence
      const remains = isEmpty ? await this.#deletion?.removal(scans) : undefined
      this.operations = [...(plan?.operations ?? []), ...(remains?.operations ?? [])]
      // The topic is in order again if the trim removes its last event that is not.
      if (plan !== undefined && format.has('times'))
        this.operations.push(...(await backInOrder(store, topic, trimmed.id, state.lastId)))
      this.effect = remains?.effect ?? effect
      if (remains !== undefined) this.deleted = state
      else if (plan !== undefined) {
        const value = encodeTopicRecord({ ...state.record!, trimmed })
        this.operations.push({ type: 'put', key: store.keyspaces.topics.key(topic), value })
        const spans = this.#order.isOfDeletion ? [] : plan.changed
        this.#context.trimWatches.announce(topic, trimmed.id, spans)
      }
      if (plan !== undefined) this.#context.onRemove(plan.changed, trimmed.id)
      this.isConfirmed = true
      const status = remains ? 'deleted' : plan?.isLast === false ? 'more' : 'trimmed'
      this.#end(trimmed.sequence - state.trimmed.sequence, status)
    } catch (error) {
      this.fail(error)
    }
  }

  /** Call this last in the commit, and for one topic at a time, because topics may share a cursor. */
  async addLosses(): Promise<void> {
    if (this.#losses.length === 0) return
    for (const operation of await this.#order.losses!.operations(this.#losses))
      this.operations.push(operation)
  }

  fail(reason: unknown): void {
    if (this.result?.status !== 'rejected') this.result = { status: 'rejected', reason }
  }

  /** Extends a deletion to the events that have arrived since its plan. Appends wait now, so it takes no pause. */
  async #planAgain(state: TopicState): Promise<void> {
    const { store, intervalNs, lists } = this.#context
    await this.#deletion!.prepareAgain()
    const unthrottled = { store, intervalNs, lists, throttle: { afterRead: async () => undefined } }
    this.plan = await planTrim(unthrottled, state, state.lastId, deletesPerBatch)
    this.hasNewPlan = true
  }

  #end(count: number, status: StepOutcome['status']): void {
    this.result = { status: 'fulfilled', value: { count, status } }
  }
}
