import * as fc from 'fast-check'
import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import type { IdSpan } from '../format/pack.js'
import { packsWith, spanKey } from './pack-entries.js'
import { Store } from './store.js'

const span = (first: number, last: number) => ({ firstId: BigInt(first), lastId: BigInt(last) })

/** The packs have the ids 0 to 2, 5 to 7, and so on. */
async function withPacks(length: number) {
  const store = await Store.open(new MemoryLevel(), 'os')
  const packs = Array.from({ length }, (_, at) => span(5 * at, 5 * at + 2))
  const value = Uint8Array.of(1)
  await store.write(
    packs.map((pack) => ({ type: 'put', key: spanKey(store, 'pack:', pack), value })),
  )
  const find = async (spans: IdSpan[]) => {
    const found = []
    for await (const pack of packsWith(store, spans)) found.push(pack)
    return found
  }
  return { store, packs, find }
}

it('finds each pack once that overlaps a span', async () => {
  const { packs, find } = await withPacks(20)
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(110), fc.nat(12))), async (pairs) => {
      const spans = pairs
        .toSorted(([one], [other]) => one - other)
        .map(([first, length]) => span(first, first + length))
      const overlaps = ({ firstId, lastId }: IdSpan) =>
        spans.some((one) => one.firstId <= lastId && firstId <= one.lastId)
      expect(await find(spans)).toEqual(packs.filter(overlaps))
    }),
  )
})

it('needs a few scans for 100 blocks that lie between other packs', async () => {
  const { store, find } = await withPacks(400)
  const scan = vi.spyOn(store, 'scan')
  const blocks = Array.from({ length: 100 }, (_, at) => span(20 * at + 3, 20 * at + 4))
  expect(await find(blocks)).toEqual([])
  expect(scan).toHaveBeenCalledTimes(4)
})
