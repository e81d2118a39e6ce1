import { Projection, levelStore } from 'goethe/projections'
import { MemoryLevel } from 'memory-level'
import type { Library } from './events.ts'

export function countLoans(log: Library) {
  const store = levelStore(new MemoryLevel(), 'counts')
  const projection = new Projection(log, 'loans', {
    store,
    match: { types: ['Lent'] },
    async apply(events, transaction) {
      for (const { data } of events) {
        transaction.put(data.book, ((await transaction.get(data.book)) ?? 0) + 1)
      }
    },
  })
  return async (book: string): Promise<number> => {
    await projection.catchUp() // applies all earlier appends
    return (await store.get(book)) ?? 0
  }
}
