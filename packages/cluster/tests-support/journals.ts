import type { Database } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import type { Random } from '../../core/tests-support/random.js'
import { type Disk } from '../src/disk/disk.js'
import { readMeta } from '../src/journal/journal-meta.js'
import { Journal } from '../src/journal/journal.js'
import type { StoredEntry } from '../src/journal/stored-entry.js'

const inMemory = new WeakMap<Disk, Database>()

/** Opens a journal with a fixed id. By default its entries are in memory, and belong to the disk. */
export async function openJournal(disk: Disk, given?: Database): Promise<Journal> {
  const database = given ?? inMemory.get(disk) ?? new MemoryLevel()
  inMemory.set(disk, database)
  await database.open()
  const fresh = { storeId: '00010203-0405-4607-8809-0a0b0c0d0e0f', isInStore: false }
  return Journal.open({ disk, database, ...(await readMeta(disk, fresh)) })
}

/** Returns all entries of a journal, which it reads in small parts. */
export async function allEntries(journal: Journal, bytesMax = 1000): Promise<StoredEntry[]> {
  const entries: StoredEntry[] = []
  for (let lsn = journal.epochs.base.lsn + 1; ;) {
    const some = await journal.read(lsn, bytesMax)
    if (some === undefined || some.length === 0) return entries
    entries.push(...some)
    lsn = some.at(-1)!.lsn + 1
  }
}

/** Returns consecutive entries with random operations. */
export function randomEntries(
  random: Random,
  after: { lsn: number; epoch: number },
  count: number,
): StoredEntry[] {
  let { lsn, epoch } = after
  return Array.from({ length: count }, () => {
    if (epoch === 0 || random.chance(0.1)) epoch++
    const bytes = random.chance(0.1) ? random.int(500, 3000) : random.int(0, 60)
    return { lsn: ++lsn, epoch, operations: random.bytes(bytes) }
  })
}
