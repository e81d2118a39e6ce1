/**
 * Builds a section: a sorted, immutable part of the index of the events whose times are out of order. The same batch
 * adds those events to the totals, which correct the counts of histograms.
 */
import type { Store, StoreOperation } from '../store/store.js'
import { EventLists } from './event-lists.js'
import { type ListedEvent, byTime } from './listed-event.js'
import { SectionWriter } from './time-pages.js'
import { TotalChanges } from './time-totals.js'

/**
 * The operations that count some events in the stored totals, and list those that are `kept` in a section. The others
 * count too, because their removal has subtracted them already.
 */
export async function newSection(
  store: Store,
  intervalNs: bigint,
  lastId: bigint,
  { all, kept }: Record<'all' | 'kept', readonly ListedEvent[]>,
  isCompact: boolean,
): Promise<StoreOperation[]> {
  const changes = new TotalChanges(intervalNs)
  for (const event of all) changes.add(event, 1, event.bytes)
  const totals = await changes.operations(store)
  const lists = new EventLists()
  for (const event of kept.toSorted(byTime)) lists.add(event)
  const writer = new SectionWriter(store.keyspaces.times, { lastId, generation: 0 }, isCompact)
  for (const hash of lists.hashes()) for (const event of lists.get(hash)) writer.add(hash, event)
  return totals.concat(writer.finish(0))
}
