import { availableParallelism } from 'node:os'

/**
 * Calls `work` for each item, in order, with as many calls at a time as there are cores. Resolves
 * with the results in the order of the items. After an error, starts no more calls, waits for the
 * running ones, and rejects with the first error.
 */
export async function inParallel<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
  atOnce = availableParallelism(),
): Promise<Result[]> {
  const results: Result[] = []
  const errors: unknown[] = []
  // All workers share one iterator, so each takes the next item when it is free.
  const waiting = items.entries()
  const workOff = async () => {
    for (const [index, item] of waiting) {
      if (errors.length > 0) return
      try {
        results[index] = await work(item)
      } catch (error) {
        errors.push(error)
      }
    }
  }
  await Promise.all(Array.from({ length: atOnce }, workOff))
  if (errors.length > 0) throw errors[0]
  return results
}
