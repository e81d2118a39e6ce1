import { upkeepConcurrency } from './tuning.js'

/** Calls a function for each id, a few at a time. It rejects only after all calls that have begun are over. */
export async function inParallel(
  ids: Iterable<string>,
  work: (id: string) => Promise<unknown>,
): Promise<void> {
  const remaining = [...ids].values()
  const lanes = Array.from({ length: upkeepConcurrency }, async () => {
    for (const id of remaining) await work(id)
  })
  for (const lane of await Promise.allSettled(lanes)) {
    if (lane.status === 'rejected') throw lane.reason
  }
}
