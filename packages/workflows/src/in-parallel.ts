import { maintenanceConcurrency } from './tuning.js'

/** Calls a function for each item, a few at a time. It rejects only after all calls that have begun are over. */
export async function inParallel<Item>(
  items: Iterable<Item>,
  work: (item: Item) => Promise<unknown>,
): Promise<void> {
  const remaining = [...items].values()
  const loops = Array.from({ length: maintenanceConcurrency }, async () => {
    for (const item of remaining) await work(item)
  })
  for (const loop of await Promise.allSettled(loops)) {
    if (loop.status === 'rejected') throw loop.reason
  }
}
