/**
 * An event is *out of order* if it has a time of its own, and not that of its id. The log has lists of such events, and
 * totals that correct its histograms. This file finds what one step of a trim changes in these, and the latest time
 * among the events that the step removes. A list is sorted by *place*, a key of millisecond and id.
 */
import { msOfTime } from '../../../../contract/clock.js'
import type { Block } from '../../../../contract/format/block.js'
import { beginOfTime, endOfTime, idOfPlace, msOfPlace } from '../../../../contract/time/places.js'
import type { TimeLists } from '../../../../contract/time/time-source.js'
import type { IdSpan } from '../../../format/pack.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import { type DatedEvent, listedEventsOf } from '../../../times/listed-event.js'
import { isDamage } from '../../../times/section-reads.js'
import { decodeLastId, lastIdKey } from '../../../times/time-records.js'
import { TotalChanges } from '../../../times/time-totals.js'
import { notedEntriesMax } from '../../../times/tuning.js'

export class TrimmedTimes {
  /** The ids of those events that the step removes. */
  readonly ids: bigint[] = []
  readonly #topic: string
  readonly #firstId: bigint
  readonly #changes: TotalChanges
  /** The intact blocks of the step, and the number of events that it removes from them. */
  readonly #intact: IdSpan[] = []
  #intactEvents = 0
  #latestMs = -Infinity

  /** The step removes the events from `firstId` on. */
  constructor(topic: string, firstId: bigint, intervalNs: bigint) {
    this.#topic = topic
    this.#firstId = firstId
    this.#changes = new TotalChanges(intervalNs)
  }

  addBlock(block: Block, throughId: bigint): void {
    this.#intact.push({ firstId: block.firstId, lastId: block.lastId })
    const [start, end] = [block.indexOf(this.#firstId), block.indexOf(throughId + 1n)]
    this.#intactEvents += end - start
    for (const event of listedEventsOf(block, this.#firstId))
      if (event.id <= throughId) this.#add(event)
    // The events that are in order have ascending times, so the last of them has the latest time.
    let last = end - 1
    for (let at = this.ids.length - 1; last >= start && this.ids[at] === block.idAt(last); at--)
      last--
    if (last >= start) this.#latestMs = Math.max(this.#latestMs, msOfTime(block.idAt(last)))
  }

  /** The latest time among the `count` events of the step. Undefined if some of them are damaged. */
  latestMs(count: number): number | undefined {
    return count > this.#intactEvents || count === 0 ? undefined : this.#latestMs
  }

  /** The changes of the totals, for a step that removes `count` events up to an id. */
  async operations(
    store: Store,
    lists: TimeLists,
    throughId: bigint,
    count: number,
  ): Promise<StoreOperation[]> {
    if (count > this.#intactEvents) {
      await this.#addDamaged(lists, throughId).catch((error: unknown) => {
        // The trim must still free its space. `verify` reports the lists, and a repair corrects the totals too.
        if (!isDamage(error)) throw error
      })
    }
    return await this.#changes.operations(store)
  }

  /** Only the list of the topic tells the times of damaged events. */
  async #addDamaged(lists: TimeLists, throughId: bigint): Promise<void> {
    const list = { kind: 'topic', name: this.#topic } as const
    const step = { low: beginOfTime, high: endOfTime, reverse: false, limit: notedEntriesMax }
    for (;;) {
      const entries = await lists.entries(list, step)
      for (const { topic, place, bytes } of entries) {
        const id = idOfPlace(place)
        if (topic !== this.#topic || id > throughId) continue
        if (!this.#intact.some(({ firstId, lastId }) => id >= firstId && id <= lastId))
          this.#add({ topic, id, ms: msOfPlace(place), bytes })
      }
      if (entries.length < step.limit) return
      step.low = entries.at(-1)!.place + 1n
    }
  }

  #add(event: DatedEvent): void {
    this.ids.push(event.id)
    this.#latestMs = Math.max(this.#latestMs, event.ms)
    this.#changes.add(event, -1, -event.bytes)
  }
}

/** The topic is in order again if the trim removes its last event that is not. Appends must wait during this call. */
export async function backInOrder(
  store: Store,
  topic: string,
  trimmedId: bigint,
  lastId: bigint,
): Promise<StoreOperation[]> {
  const key = lastIdKey(store.keyspaces.times, topic)
  const value = await store.get(key)
  if (value === undefined) return []
  const stored = decoded(() => decodeLastId(value))
  return (stored instanceof Error ? lastId : stored) <= trimmedId ? [{ type: 'del', key }] : []
}
