import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { Store } from '../store/store.js'
import { Removals } from './removals.js'
import { ResultCache, resultCacheBytes } from './result-cache.js'

async function cachedResult() {
  const store = await Store.open(new MemoryLevel() as never, 'os')
  const removals = new Removals(store, 'log', () => {})
  const cache = new ResultCache(removals, 10_000)
  expect(cache.find('orders', undefined, true)).toBeUndefined()
  const result = cache.find('orders', undefined, true)!
  cache.keep(result)
  return { store, removals, cache, result }
}

it('a result does not count while the store may show a removal that it has not reported', async () => {
  const { store, cache, result } = await cachedResult()
  store.isDeleting = true
  expect(cache.confirm(result)).toBe(false)
  expect(cache.find('orders', undefined, true)).toBeUndefined()
  store.isDeleting = false
  expect(cache.find('orders', undefined, true)).toBe(result)
})

it('only a log that caches results takes memory from the label index', async () => {
  const shareWith = async (capabilities: object) => {
    const level = Object.assign(new MemoryLevel(), capabilities)
    return resultCacheBytes(await Store.open(level as never, 'os'), 1000)
  }
  const database = { eventIndex: () => ({}) }
  expect(await shareWith(database)).toBe(500)
  expect(await shareWith({})).toBe(0)
  expect(await shareWith({ localCopy: { database, prefix: new Uint8Array(0) } })).toBe(0)
})

it('no result counts after an erasure that names no events', async () => {
  const { removals, cache, result } = await cachedResult()
  removals.noteErasure({ key: new Uint8Array(), atId: 0n, spans: undefined })
  expect(cache.confirm(result)).toBe(false)
})
