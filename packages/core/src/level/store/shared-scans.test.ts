import * as fc from 'fast-check'
import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { within } from './keyspace.js'
import { SharedScans } from './shared-scans.js'
import { Store } from './store.js'

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const text = (key: Uint8Array): string => new TextDecoder().decode(key)
const word = (maxLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', 'c'), minLength: 1, maxLength })

async function storeWith(keys: readonly string[]): Promise<Store> {
  const store = await Store.open(new MemoryLevel(), 'os')
  await store.write(keys.map((key) => ({ type: 'put', key: bytes(key), value: bytes(`${key}!`) })))
  return store
}

it('ranges that wait together get the same entries as with a scan of their own', async () => {
  const keys = fc.uniqueArray(word(7), { minLength: 1, maxLength: 300, size: 'max' })
  await fc.assert(
    fc.property(keys, fc.array(word(3)), async (stored, prefixes) => {
      const scans = new SharedScans(await storeWith(stored))
      const check = async (prefix: string): Promise<void> => {
        const range = within(bytes(prefix))
        const wanted = stored.filter((key) => key.startsWith(prefix)).sort()
        const values = []
        for await (const [, value] of scans.entries(range)) values.push(text(value))
        expect(values).toEqual(wanted.map((key) => `${key}!`))
        expect((await scans.keys(range)).map(text)).toEqual(wanted)
        expect((await scans.keys(range, 1)).map(text)).toEqual(wanted.slice(0, 1))
      }
      await Promise.all(prefixes.map(check))
    }),
    checking(60),
  )
})

it('a hundred empty ranges cost one iterator', async () => {
  const store = await storeWith(['50:reader'])
  const scans = new SharedScans(store)
  const scan = vi.spyOn(store, 'scan')
  const ranges = Array.from({ length: 101 }, (_, number) => within(bytes(`${number}:`)))
  const found = await Promise.all(ranges.map((range) => scans.keys(range)))
  expect(found.flat().map(text)).toEqual(['50:reader'])
  expect(scan).toHaveBeenCalledTimes(1)
})

it('callers that wait together share a read, but none joins a read in flight', async () => {
  const scans = new SharedScans(await storeWith(['a']))
  const reads: PromiseWithResolvers<string>[] = []
  const read = (): Promise<string> => {
    reads.push(Promise.withResolvers())
    return reads.at(-1)!.promise
  }
  const early = Promise.allSettled([scans.together(read), scans.together(read)])
  await expect.poll(() => reads.length).toBe(1)
  const late = Promise.all([scans.together(read), scans.together(read)])
  reads[0]!.reject(new Error('The disk has failed'))
  expect(await early).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }])
  await expect.poll(() => reads.length).toBe(2)
  reads[1]!.resolve('after the write')
  expect(await late).toEqual(['after the write', 'after the write'])
})
