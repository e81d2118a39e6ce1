import { conflictReadsMax } from './tuning.js'

/** Lets only a few reads run at a time. Their order does not matter, because a commit waits for all of them. */
export function limitedReads<Query, Found>(
  read: (query: Query) => Promise<Found>,
): (query: Query) => Promise<Found> {
  const waiting: (() => void)[] = []
  let unfinished = 0
  return async (query) => {
    if (++unfinished > conflictReadsMax) await new Promise<void>((begin) => waiting.push(begin))
    try {
      return await read(query)
    } finally {
      unfinished--
      waiting.pop()?.()
    }
  }
}
