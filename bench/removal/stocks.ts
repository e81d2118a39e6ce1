/** The filled stores in directories. Each is built once, and each turn gets a copy. */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { ownPackages } from '../src/earlier-version'
import { backgroundWork } from '../src/rest'
import type { DataSet, Scale } from '../src/scenario'
import { inLog } from './goethe'
import { inSqlite } from './sqlite'
import { type Shape, Trail } from './trail'
import type { TrailStore } from './trail-store'
import { PastClock } from '../src/past-clock'

export interface Stock extends Shape {
  name: string
  /** Whether the log closes right after its last append, with its merges unfinished. */
  isFresh: boolean
}

export const plain: Stock = { name: 'plain', factor: 1, isRandom: false, isFresh: false }
export const imported: Stock = { ...plain, name: 'imported', isFresh: true }
export const random: Stock = { ...plain, name: 'random', isRandom: true }
export const tenfold: Stock = { ...plain, name: 'tenfold', factor: 10 }

/** The stocks lie side by side, so that each data set finds those that another one has built. */
export function directoryOf(data: string, stock: Stock, kind: 'log' | 'sqlite'): string {
  return join(data, '..', 'stocks', `${stock.name}-${kind}`)
}

/** A data set with logs, and perhaps the same trail in SQLite. */
export function dataSet(logs: readonly Stock[], sqlite?: Stock): DataSet {
  return {
    name: [...logs.map(({ name }) => name), ...(sqlite ? ['sqlite'] : [])].join('-'),
    async build(data, scale) {
      for (const stock of logs) {
        const directory = directoryOf(data, stock, 'log')
        if (await isNew(directory)) await buildLog(directory, stock, scale)
      }
      if (sqlite === undefined) return
      const directory = directoryOf(data, sqlite, 'sqlite')
      if (!(await isNew(directory))) return
      const trail = new Trail(scale, sqlite)
      const store = inSqlite(directory, 'os', trail)
      await fill(store, trail)
      await store.close()
    },
  }
}

export async function fill(store: TrailStore, trail: Trail): Promise<void> {
  for (const events of trail.batches()) await store.append(events)
}

async function buildLog(directory: string, stock: Stock, scale: Scale): Promise<void> {
  const { openLog } = await ownPackages.store()
  const trail = new Trail(scale, stock)
  const past = new PastClock()
  const store = inLog(
    await openLog(directory, { durability: 'os', clock: past.clock, trustClock: true }),
    trail,
    past,
  )
  await fill(store, trail)
  if (!stock.isFresh) await backgroundWork().then(backgroundWork)
  await store.close()
}

async function isNew(directory: string): Promise<boolean> {
  return (await mkdir(directory, { recursive: true })) !== undefined
}
