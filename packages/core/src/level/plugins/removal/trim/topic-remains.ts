/**
 * The last step of a topic's deletion removes more than events: the topic's record, time index, cursors, producers,
 * scheduled events and notes of redactions and dead letters. This class finds those entries.
 */
import { hasScheduledEvents, isHeldTopic } from '../../../../contract/removal/delete-conditions.js'
import { waitingName } from '../../../../contract/arguments/waiting-position.js'
import type { Effect } from '../../../history/span-writer.js'
import { removalOfAll } from '../../schedule/waiting-removal.js'
import { deltasPrefix } from '../../../store/cursor-entries.js'
import {
  bareLettersPrefix,
  deadLetterTopics,
  letterTopicNotes,
  lettersPrefix,
  redactionsPrefix,
  waitingSpan,
} from '../../../store/erasure-records.js'
import { within } from '../../../store/keyspace.js'
import type { SharedScans } from '../../../store/shared-scans.js'
import type { StoreOperation } from '../../../store/store.js'
import type { TrimContext } from '../trim-context.js'
import { holderOf } from '../trim-holds.js'

export class TopicRemains {
  /** The topics that had dead letters of this one when it was deleted. */
  letterTopics: ReadonlySet<string> = new Set()
  /** The last id of the log when the topic was deleted. */
  throughId = 0n
  /** Whether the last step also removes the events that arrive before its commit. */
  readonly takesNewEvents: boolean
  readonly #context: TrimContext
  readonly #topic: string
  readonly #ifUnused: boolean
  #ofEvents: StoreOperation[] = []

  constructor(
    context: TrimContext,
    topic: string,
    { ifUnused, takesNewEvents }: { ifUnused: boolean; takesNewEvents: boolean },
  ) {
    this.#context = context
    this.#topic = topic
    this.#ifUnused = ifUnused
    this.takesNewEvents = takesNewEvents
  }

  /** Finds the entries that only a rewrite or a new event can add. Call it in the step, before its commit. */
  async prepare(): Promise<void> {
    const { store, states, scans } = this.#context
    const state = await states.load(this.#topic)
    // The plan of the step has the later blocks.
    const trimmedBlocks = { gte: state.eventsPrefix, lt: state.eventKey(state.trimmed.id + 1n) }
    const prefixes = [state.timeIndexPrefix, redactionsPrefix(store, this.#topic)]
    const ranges = [trimmedBlocks, ...prefixes.map(within)]
    this.#ofEvents = deletionsOf(await Promise.all(ranges.map((range) => scans.keys(range))))
  }

  /** Call this within the commit if new events go too. A cursor over several topics may hold them. */
  async prepareAgain(): Promise<void> {
    // Bounded holds keep only the events after this id.
    const boundId = this.#context.holdBoundId()
    const consumer = this.#ifUnused
      ? await holderOf(this.#context, this.#topic, boundId)
      : undefined
    if (consumer !== undefined) throw isHeldTopic(this.#topic, consumer)
    await this.prepare()
  }

  /** Deletes the topic's entries, and stores a pending erasure of its events. Call it within the commit. */
  async removal(scans: SharedScans): Promise<{ operations: StoreOperation[]; effect: Effect }> {
    const { store, format, erasures, earlyRetentions, lastId } = this.#context
    const { cursors, producers, topics } = store.keyspaces
    const topic = this.#topic
    const nameStart = waitingName(topic, '')
    const mayWait = format.has('schedules')
    const prefixes = [
      cursors.topicPrefix(topic),
      deltasPrefix(store.keyspaces, topic),
      producers.topicPrefix(topic),
      lettersPrefix(store, topic),
      bareLettersPrefix(store, topic),
    ]
    const [letterTopics, scheduled, ...keys] = await Promise.all([
      deadLetterTopics(store, scans, topic),
      mayWait ? removalOfAll(store, scans, nameStart) : [],
      ...prefixes.map((prefix) => scans.keys(within(prefix))),
    ])
    if (this.#ifUnused && scheduled.length > 0) throw hasScheduledEvents(topic)
    this.letterTopics = letterTopics
    this.throughId = lastId()
    const events = { topic, firstId: 0n, lastId: lastId() }
    const operations: StoreOperation[] = [
      { type: 'del', key: topics.key(topic) },
      ...this.#ofEvents,
      ...deletionsOf(keys),
      ...scheduled,
      ...earlyRetentions.operations(topic, null),
      ...letterTopicNotes(store, letterTopics),
      // The files may still have the records of events that were scheduled earlier.
      ...erasures.operationsToErase(mayWait ? [events, waitingSpan(nameStart)] : [events]),
    ]
    // For the log's history, a 'change' is what an import would undo, so it refuses the log. An 'edit' only removes.
    return { operations, effect: scheduled.length > 0 ? 'change' : 'edit' }
  }
}

function deletionsOf(keys: readonly Uint8Array[][]): StoreOperation[] {
  return keys.flat().map((key) => ({ type: 'del', key }))
}
