import * as fc from 'fast-check'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import type { Database } from './database.js'
import { appendId, compareBytes, keyspaces } from './keyspace.js'
import { compactionBytesMax } from './tuning.js'
import type { EmptyRange } from './removed-events.js'
import { StoreCompaction } from './store-compaction.js'

const { events } = keyspaces('')
const prefix = events.topicPrefix('orders')

/** A store with the events of 'orders' evenly spread over the ids from 0 to `2 ** 63`. */
function compactionOf(totalBytes: number): StoreCompaction {
  const shareBelow = (key: Uint8Array): number => {
    if (compareBytes(key, prefix) <= 0) return 0
    if (compareBytes(key, events.key('orders;')) >= 0) return 1
    const digits = [...key.subarray(prefix.length, prefix.length + 8)]
    return digits.reduce((sum, digit, at) => sum + digit / 256 ** (at + 1), 0) * 2
  }
  const database = Object.assign(new MemoryLevel(), {
    approximateSize: (start: Uint8Array, end: Uint8Array) =>
      Promise.resolve((Math.min(shareBelow(end), 1) - Math.min(shareBelow(start), 1)) * totalBytes),
    compactRange: () => Promise.resolve(),
  })
  return StoreCompaction.of(database as unknown as Database)!
}

async function partsOf(range: EmptyRange, totalBytes: number): Promise<EmptyRange[]> {
  const compaction = compactionOf(totalBytes)
  const parts: EmptyRange[] = []
  for await (const part of compaction.parts(range)) {
    expect(await compaction.sizeOf(part)).toBeLessThanOrEqual(compactionBytesMax)
    parts.push(part)
  }
  return parts
}

it('a store without compaction has none', () => {
  expect(StoreCompaction.of(new MemoryLevel() as unknown as Database)).toBeUndefined()
})

it('the parts of a range follow on each other, and none is too large', async () => {
  const ids = fc.bigInt(0n, 2n ** 63n)
  const sizes = fc.integer({ min: 0, max: 50 * compactionBytesMax })
  const property = fc.property(ids, ids, sizes, async (one, other, bytes) => {
    const [first, last] = one < other ? [one, other] : [other, one]
    const whole = { gte: appendId(prefix, first), lte: appendId(prefix, last) }
    const parts = await partsOf(whole, bytes)
    expect(parts[0]!.gte).toEqual(whole.gte)
    expect(parts.at(-1)!.lte).toEqual(whole.lte)
    for (const [index, { gte, lte }] of parts.entries()) {
      if (index > 0) expect(gte).toEqual(parts[index - 1]!.lte)
      expect(compareBytes(gte, lte)).toBeLessThanOrEqual(0)
    }
  })
  await fc.assert(property, { numRuns: 100 })
})

it('a whole topic is cut by its ids', async () => {
  const whole = { gte: prefix, lte: events.key('orders;') }
  expect((await partsOf(whole, 8 * compactionBytesMax)).length).toBeGreaterThanOrEqual(8)
})

it('a single value that is too large is one part', async () => {
  const large = appendId(prefix, 5n)
  const database = Object.assign(new MemoryLevel(), {
    approximateSize: (start: Uint8Array, end: Uint8Array) => {
      const holdsIt = compareBytes(start, large) <= 0 && compareBytes(large, end) < 0
      return Promise.resolve(holdsIt ? 2 * compactionBytesMax : 0)
    },
    compactRange: () => Promise.resolve(),
  })
  const compaction = StoreCompaction.of(database as unknown as Database)!
  let found = 0
  for await (const part of compaction.parts({ gte: prefix, lte: events.key('orders;') })) {
    if ((await compaction.sizeOf(part)) > 0) found++
  }
  expect(found).toBe(1)
})
