import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { type LevelStore, type LevelTransaction, Projection, levelStore } from './index.js'

let database: MemoryLevel
let log: EventLog
let store: LevelStore

beforeEach(async () => {
  database = new MemoryLevel()
  // The read model is in the database of the log.
  log = await EventLog.open(database)
  store = levelStore(database, 'größte Käufer!')
  await log.append('orders', 'Faust')
  return () => log.close()
})

/** Runs one transaction of a projection. */
async function change(apply: (transaction: LevelTransaction) => unknown): Promise<void> {
  await log.append('orders', 'Faust')
  await new Projection(log, 'orders', {
    store,
    apply: (_events, transaction) => apply(transaction),
  }).catchUp()
}

test('a transaction sees its own changes, and queries see them after it', async () => {
  await change(async (transaction) => {
    expect(await transaction.get('Bettina')).toBeUndefined()
    transaction.put('Bettina', { cents: 100 })
    transaction.put('Ottilie', 7)
    expect(await transaction.get('Bettina')).toEqual({ cents: 100 })
    expect(await store.get('Bettina')).toBeUndefined()
  })
  expect(await store.get('Bettina')).toEqual({ cents: 100 })
  await change(async (transaction) => {
    expect(await transaction.get('Ottilie')).toBe(7)
    transaction.del('Ottilie')
    expect(await transaction.get('Ottilie')).toBeUndefined()
  })
  expect(await store.getMany(['Ottilie', 'Bettina'])).toEqual([undefined, { cents: 100 }])
})

test('queries read ranges of keys, also backward', async () => {
  await change((transaction) => {
    for (const key of ['', 'a', 'b', 'c', 'ü', '~']) transaction.put(key, key.length)
  })
  const keys = async (range?: Parameters<LevelStore['entries']>[0]): Promise<string[]> => {
    const found: string[] = []
    for await (const [key] of store.entries(range)) found.push(key)
    return found
  }
  expect(await keys()).toEqual(['', 'a', 'b', 'c', '~', 'ü'])
  expect(await keys({ gt: 'a', lte: 'c' })).toEqual(['b', 'c'])
  expect(await keys({ gte: 'a', lt: 'c' })).toEqual(['a', 'b'])
  expect(await keys({ reverse: true, limit: 2 })).toEqual(['ü', '~'])
})

test('a value that JSON cannot hold is refused, and so is a late change', async () => {
  await expect(change((transaction) => transaction.put('a', undefined))).rejects.toThrow(
    "The value of 'a' must be serializable as JSON; got undefined",
  )
  let ended!: LevelTransaction
  await change((transaction) => (ended = transaction))
  expect(() => ended.put('a', 1)).toThrow('The transaction has ended')
  expect(await store.get('a')).toBeUndefined()
})

test('a store that has no read model yet is empty', async () => {
  expect(await store.get('a')).toBeUndefined()
  expect(await store.entries().next()).toMatchObject({ done: true })
})
