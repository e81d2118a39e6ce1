import type { JournalOperation, LeaderJournal } from '@goethe/core/internal/level'
import { expect, test } from 'vitest'
import { textOfKey } from '../format/changes.js'
import { RestoringCluster } from './restoring-cluster.js'

const key = Buffer.from('!meta!id')
const value = Buffer.from('the same')

/** Resolves with true if a checkpoint with one entry obliges a store with these entries to erase all. */
async function erasesAll(stored: [Buffer, Buffer][]): Promise<boolean> {
  const written: JournalOperation[] = []
  const journal: Pick<LeaderJournal, 'write' | 'snapshot'> = {
    write: async (operations) => void written.push(...operations),
    snapshot: async () => ({
      place: { lsn: 1, epoch: 1 },
      entries: () => only(stored),
      close: async () => undefined,
    }),
  }
  const target = new RestoringCluster(journal as LeaderJournal, 1000)
  await target.replace(only([{ type: 'put', key, value } as const]), undefined)
  return written.some((one) => textOfKey(one.key).startsWith('!meta!erasure:'))
}

async function* only<Item>(item: Item): AsyncGenerator<Item> {
  yield item
}

test('a checkpoint makes a store with entries erase all, even if no entry differs', async () => {
  expect(await erasesAll([[key, value]])).toBe(true)
})

test('a checkpoint gives an empty store nothing to erase', async () => {
  expect(await erasesAll([])).toBe(false)
})
