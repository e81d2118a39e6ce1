/**
 * Counts the events that a trim takes from consumers that have not finished them. Afterwards nothing could tell which of
 * them a query has wanted. Each step counts while appends go on, and adds the counts to the cursors in its own batch.
 * A plain cursor gets no count, but the id of its last lost event (see missed-events.ts in the contract).
 *
 * A plain cursor is one that no worker has used. Its `missedTo` is that id, and `missedSince` tells since when the id
 * has been after its position. The `head` of a cursor is its record without the long lists that are stored apart.
 */
import { checkCursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { decodeCursor } from '../../../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import type { Trimmed } from '../../../../contract/format/topic-record.js'
import { countBetween } from '../../../cursor/topic-track.js'
import { hasHadWorkers } from '../../../cursor/held-queries.js'
import { cursorFilterOf } from '../../consumer/backlog/cursor-filter.js'
import { loadCursor } from '../../../store/cursor-entries.js'
import type { StoreOperation } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import type { TrimContext } from '../trim-context.js'
import { cursorsOf } from '../trim-holds.js'
import { within } from '../../../store/keyspace.js'
import { redactionsPrefix } from '../../../store/erasure-records.js'
import { replayConsumer } from '../../../../contract/arguments/dead-letter-options.js'
import { type EventTest, LossTests } from './loss-tests.js'
import { lostLetters } from './lost-letters.js'
import { journalConsumers } from '../../../../contract/cursor/place-markers.js'

interface Tally {
  count: number
  lastId: bigint
}

/** What one step takes from one consumer or cursor. */
export interface StepLoss extends Tally {
  /** The name of the consumer's topics. */
  readonly topics: string
  readonly consumer: string
}

/** A day. A reader that has not committed a lost event for so long is gone. */
const idleReaderNs = 86_400_000_000_000n

export class TrimLosses {
  readonly #context: TrimContext
  readonly #topic: string
  readonly #countsLetters: boolean
  /** The consumers that have lost events in any step, by their names. */
  readonly #losers = new Map<string, StepLoss>()

  constructor(context: TrimContext, topic: string, countsLetters: boolean) {
    this.#context = context
    this.#topic = topic
    this.#countsLetters = countsLetters
  }

  /** Counts for a step that ends at this event. Only queries, redactions and consumers of several topics need a read of the events. */
  async count(end: Trimmed): Promise<StepLoss[]> {
    const { store, states, scans } = this.#context
    const { trimmed } = await states.load(this.#topic)
    const losses: StepLoss[] = []
    const tests = new LossTests<Tally>()
    // Plain cursors with the same topics and query share one test. Each then compares its position with the last event.
    const shared = new Map<string, Tally>()
    const sharingCursors: [StepLoss, Tally, bigint][] = []
    for await (const { topics, consumer, key, value } of cursorsOf(this.#context, this.#topic)) {
      const head = decoded(() => decodeCursor(topics, value))
      if (
        head instanceof Error ||
        head.hold ||
        head.id >= end.id ||
        !this.#tracksLoss(topics, consumer, head)
      )
        continue
      // The sweep of a workflow journal copies the open runs before it trims, so these consumers lose nothing.
      if (journalConsumers.includes(consumer) && (await this.#isJournal())) continue
      const stored = await loadCursor(store, key, value)
      if (stored === undefined || stored instanceof Error) continue
      const { record } = stored
      const loss = { topics, consumer, count: 0, lastId: end.id }
      losses.push(loss)
      const { getsAll, gets, queries } = cursorFilterOf(checkCursorTopics(topics).selector, record)
      const redactions = within(redactionsPrefix(store, this.#topic))
      // The cursor gets each event of this one topic, and none is redacted, so the sequences tell the count.
      if (getsAll && (await scans.keys(redactions, 1)).length === 0) {
        const after = Math.max(record.sequence, trimmed.sequence)
        loss.count = end.sequence - after - countBetween(record.acknowledged, after, end.sequence)
      } else if (isPlain(record)) {
        const key = JSON.stringify([topics, record.queries])
        const tally = shared.get(key) ?? { count: 0, lastId: 0n }
        if (!shared.has(key)) tests.add(tally, queries, gets)
        shared.set(key, tally)
        sharingCursors.push([loss, tally, record.id])
      } else {
        const isOpen = openTest(record)
        tests.add(loss, queries, (event) => isOpen(event) && gets(event))
      }
    }
    if (!tests.isEmpty) await this.#read(trimmed.id, end.id, tests)
    for (const [loss, tally, id] of sharingCursors)
      if (tally.lastId > id) Object.assign(loss, tally)
    if (this.#countsLetters) {
      const letters = await lostLetters(this.#context, this.#topic, trimmed.id, end.id)
      for (const loss of letters) losses.push({ lastId: 0n, ...loss })
    }
    return losses.filter(({ count }) => count > 0)
  }

  /**
   * Returns the operations that add the counts of a step to the cursors. Call it last in the plan of the step's commit.
   */
  async operations(losses: readonly StepLoss[]): Promise<StoreOperation[]> {
    const { cursors, now } = this.#context
    const operations: StoreOperation[] = []
    for (const loss of losses) {
      const add = (record: CursorRecord): CursorRecord => {
        // The cursor may have been deleted since the count.
        if (cursors.isUnused(loss.topics, loss.consumer, record)) return record
        const { missedTo = 0n } = record
        // A lost dead letter leaves no gap in the topics of its consumer.
        const missed = loss.lastId > 0n && {
          missedTo: loss.lastId > missedTo ? loss.lastId : missedTo,
          missedSince: missedTo > record.id ? record.missedSince : now(),
        }
        if (!hasHadWorkers(record)) return { ...record, ...missed }
        const count = (record.loss?.count ?? 0) + loss.count
        return { ...record, ...missed, loss: { count, at: now(), isReported: false } }
      }
      operations.push(...(await cursors.changeWithin(loss.topics, loss.consumer, add)))
      this.#losers.set(`${loss.topics}:${loss.consumer}`, loss)
    }
    return operations
  }

  /** Call this after the last step, so that a warning has the number of the whole trim. */
  tellWorkers(): void {
    for (const { topics, consumer } of this.#losers.values())
      this.#context.cursors.tell(topics, consumer, 'lost')
  }

  #tracksLoss(topics: string, consumer: string, head: CursorRecord): boolean {
    if (hasHadWorkers(head)) return true
    const { id, updatedAt, session, missedTo = 0n, missedSince = 0n } = head
    // The notes on replayed dead letters and the reports of projections are stored as cursors, but read nothing.
    if (consumer === replayConsumer || head.report !== undefined) return false
    // Nobody has read with this cursor or committed to it.
    if (updatedAt === 0n && session === 0) return false
    // The sequence of such a cursor tells of its loss, and a topic may have very many of them.
    if (topics === this.#topic && head.queries === undefined && updatedAt > 0n) return false
    // Otherwise, each trim would write each abandoned cursor again.
    return missedTo <= id || missedSince >= this.#context.now() - idleReaderNs
  }

  /** Whether the topic is a workflow journal, which has a cursor `keeper` with a hold. */
  async #isJournal(): Promise<boolean> {
    return (await this.#context.cursors.read(this.#topic, 'keeper'))?.hold === true
  }

  async #read(afterId: bigint, endId: bigint, tests: LossTests<Tally>): Promise<void> {
    try {
      for await (const event of this.#context.readUpToDamage(this.#topic, undefined, afterId)) {
        if (event.id > endId) return
        for (const loss of tests.losersOf(event)) {
          loss.count++
          loss.lastId = event.id
        }
      }
    } catch (error) {
      // Damage must not prevent the trim that removes it.
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    }
  }
}

/** True if the position and the query alone tell which events the cursor has yet to handle. */
function isPlain(record: CursorRecord): boolean {
  const { acknowledged, ahead, inherited } = record
  return !hasHadWorkers(record) && !inherited && !ahead?.spans.length && acknowledged.length === 0
}

/** Tells whether an event is neither passed nor acknowledged. It must get the events in their order. */
function openTest({ id: passedId, acknowledged, ahead }: CursorRecord): EventTest {
  let at = 0
  return ({ id, sequence }) => {
    if (id <= passedId) return false
    if (ahead === undefined) {
      while ((acknowledged[at]?.to ?? Infinity) < sequence) at++
      return sequence < (acknowledged[at]?.from ?? Infinity)
    }
    // A cursor of several topics divides the ids after its position into spans. Only an open span has `attempts`.
    while ((ahead.spans[at]?.to ?? Infinity) < id) at++
    return at === ahead.spans.length || ahead.spans[at]!.attempts !== undefined
  }
}
