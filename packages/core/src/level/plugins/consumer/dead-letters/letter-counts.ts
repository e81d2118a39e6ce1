/**
 * Counts the dead letters that were neither replayed nor discarded, by consumer. The dead-letter topics are the only
 * source, so the counts follow trims, restores and replicas. It reads each topic once, and then its new events. A count
 * that has spent its budget goes on at the next call.
 */
import { replayConsumer } from '../../../../contract/arguments/dead-letter-options.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import type { FailedWork } from '../backlog/cursor-list.js'
import type { LetterReference } from '../../../cursor/letter-notes.js'
import { SameNameCursors } from '../../../cursor/same-name-cursors.js'
import { ReadBudget, endsCount } from '../../../cursor/read-budget.js'
import { damagedRangeOf, isGoetheError } from '../../../../contract/errors.js'
import { newCursorRecord } from '../../../../contract/format/cursor-record.js'
import { originOf, topicsOf } from '../../../../contract/format/dead-letter-origin.js'
import { SequenceRanges } from '../../../../contract/format/sequence-ranges.js'
import { countedLettersMax, listedLagStepsMax } from '../../../../contract/limits.js'
import { Serial } from '../../../../contract/support/serial.js'
import { SharedScans } from '../../../store/shared-scans.js'
import { deadLetterTopics } from '../../../store/erasure-records.js'
import { ownerOf } from './letter-owners.js'

/** The dead letters that one cursor has made of the events of one topic. */
interface Count {
  readonly origin: LetterReference['origin']
  readonly count: number
  readonly topic: string
  readonly lastId: bigint
  readonly lastSequence: number
}

/** The counts of one dead-letter topic. */
interface Tally {
  /** Changes when earlier events count differently: after a trim, a deletion or a replay. */
  readonly basis: string
  throughSequence: number
  readonly counts: Map<string, Count>
}

export class LetterCounts {
  readonly #context: CursorContext
  readonly #serial = new Serial()
  #tallies = new Map<string, Tally>()
  /** For each topic, the value of `#calls` when its count last used up the budget. */
  readonly #spentAt = new Map<string, number>()
  #calls = 0

  constructor(context: CursorContext) {
    this.#context = context
  }

  count(): Promise<FailedWork> {
    return this.#serial.run(async () => {
      const tallies = new Map<string, Tally>()
      const budget = new ReadBudget(this.#context, listedLagStepsMax)
      const { store } = this.#context
      for (const topic of this.#inFairOrder(
        await deadLetterTopics(store, new SharedScans(store)),
      )) {
        const hadBudget = !budget.isSpent
        try {
          while (!(await this.#updateUpToDamage(topic, tallies, budget)));
        } catch (error) {
          // Damage in a dead-letter topic must not hide the consumers.
          if (!endsCount(error)) throw error
        }
        if (hadBudget && budget.isSpent) this.#spentAt.set(topic, ++this.#calls)
      }
      this.#tallies = tallies
      return sumOf(new SameNameCursors(this.#context), tallies.values())
    })
  }

  /** A topic that has spent the budget comes behind the others, so that it does not keep them uncounted. */
  #inFairOrder(topics: ReadonlySet<string>): string[] {
    const spentAt = this.#spentAt
    for (const topic of spentAt.keys()) if (!topics.has(topic)) spentAt.delete(topic)
    return [...topics].sort((one, other) => (spentAt.get(one) ?? 0) - (spentAt.get(other) ?? 0))
  }

  /** Resolves with false if it has passed damaged events, and the count has to go on behind them. */
  async #updateUpToDamage(
    topic: string,
    tallies: Map<string, Tally>,
    budget: ReadBudget,
  ): Promise<boolean> {
    try {
      await this.#update(topic, tallies, budget)
      return true
    } catch (error) {
      const [tally, damaged] = [tallies.get(topic), damagedRangeOf(error)]
      if (!tally || !damaged || damaged.lastSequence <= tally.throughSequence) throw error
      tally.throughSequence = damaged.lastSequence
      return false
    }
  }

  async #update(topic: string, tallies: Map<string, Tally>, budget: ReadBudget): Promise<void> {
    const { states, cursors, readFrom } = budget.context
    budget.letDamagePass()
    const { record, trimmed, lastSequence } = await states.load(topic)
    if (record === undefined) return
    // This cursor of the dead-letter topic has passed or acknowledged the letters that were replayed or discarded.
    const noted = (await cursors.read(topic, replayConsumer)) ?? newCursorRecord
    const replayedCount = noted.acknowledged.reduce((sum, { from, to }) => sum + to - from + 1, 0)
    const basis = [
      record.createdId,
      trimmed.sequence,
      noted.sequence,
      noted.session,
      noted.updatedAt,
      replayedCount,
    ].join()
    const previous = tallies.get(topic) ?? this.#tallies.get(topic)
    const tally: Tally =
      previous?.basis === basis ? previous : { basis, throughSequence: 0, counts: new Map() }
    tallies.set(topic, tally)
    const passed = [tally.throughSequence, noted.sequence, trimmed.sequence]
    const after = Math.max(...passed, lastSequence - countedLettersMax)
    if (after >= lastSequence) return
    const returned = new SequenceRanges(noted.acknowledged)
    const begin = () => Promise.resolve({ type: 'sequence', sequence: after + 1 } as const)
    for await (const event of readFrom({ type: 'topic', topic }, begin, {})) {
      const { id, sequence } = event
      if (sequence > lastSequence) break
      tally.throughSequence = sequence
      budget.letDamagePass()
      const origin = originOf(event)
      if (origin === undefined || returned.has(sequence)) continue
      const { consumer, consumerTopics } = origin
      const name = `${topicsOf(origin)}:${consumer}:${origin.topic}`
      const count = (tally.counts.get(name)?.count ?? 0) + 1
      tally.counts.set(name, {
        origin: { topic: origin.topic, consumer, consumerTopics },
        count,
        topic,
        lastId: id,
        lastSequence: sequence,
      })
    }
  }
}

/** Adds up the counts by the cursors that own the dead letters today. */
async function sumOf(
  sameNameCursors: SameNameCursors,
  tallies: Iterable<Tally>,
): Promise<FailedWork> {
  const sums = new Map<string, Count>()
  for (const { counts } of tallies) {
    for (const one of counts.values()) {
      const owner = await ownerOf(sameNameCursors, one.origin).catch((error: unknown) => {
        // A damaged cursor must not hide the other consumers.
        if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
      })
      const name = `${owner ?? topicsOf(one.origin)}:${one.origin.consumer}`
      const other = sums.get(name)
      const newer = other !== undefined && other.lastId > one.lastId ? other : one
      sums.set(name, { ...newer, count: one.count + (other?.count ?? 0) })
    }
  }
  return new Map(
    Array.from(sums, ([name, { count, topic, lastSequence }]) => [
      name,
      { failed: count, lastDeadLetter: { topic, sequence: lastSequence } },
    ]),
  )
}
