import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EventAttributes } from '@goethe/core/internal/api'
import * as fc from 'fast-check'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { EventSorter } from './event-sorter.js'

const one = { topic: 'orders', payload: Buffer.from('Faust'), time: 1n }
const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined })
const anyEvent = fc.record({
  topic: fc.constantFrom('orders', 'bücher'),
  payload: fc.uint8Array({ maxLength: 400, size: 'max' }).map((bytes) => Buffer.from(bytes)),
  attributes: optional(
    fc
      .tuple(optional(fc.string()), fc.array(fc.string()), optional(fc.constant('{"by":"Jörg"}')))
      .map((fields) => new EventAttributes(...fields)),
  ),
  time: fc.constantFrom(-62_135_596_800_000_000_000n, -1n, 0n, 1n, 2n ** 64n - 3n, 2n ** 64n - 2n),
  keepRecords: optional(fc.constant(true as const)),
})

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'goethe-sorter-'))
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder)
  return () => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true, force: true })
  }
})

test('it gives what a stable sort of an array gives, with any amount of memory', async () => {
  await fc.assert(
    fc.property(fc.array(anyEvent), fc.integer({ min: 1, max: 4000 }), async (events, runBytes) => {
      const placed = events.map((event, index) => ({ event, place: `Line ${index}` }))
      const sorter = new EventSorter(runBytes)
      for (const { event, place } of placed) await sorter.add(event, place)
      const sorted = []
      for await (const next of sorter.sorted(new AbortController().signal)) sorted.push(next)
      await sorter.close()
      expect(sorted).toEqual(placed.sort((a, b) => Number(a.event.time - b.event.time)))
    }),
  )
})

test('its file has no name, so a kill leaves nothing behind', async () => {
  const sorter = new EventSorter(1)
  onTestFinished(() => sorter.close())
  await sorter.add(one, 'Line 1')
  expect(readdirSync(folder)).toEqual([])
})

test('only a large input needs the temporary directory, and the error names it', async () => {
  rmSync(folder, { recursive: true })
  const sorter = new EventSorter(1000)
  await sorter.add(one, 'Line 1')
  await expect(sorter.add({ ...one, payload: Buffer.alloc(1000) }, 'Line 2')).rejects.toThrow(
    `temporary file in ${folder}`,
  )
})

test('it stops at a signal', async () => {
  const sorter = new EventSorter()
  await sorter.add(one, 'Line 1')
  await expect(sorter.sorted(AbortSignal.abort(new Error('Ended'))).next()).rejects.toThrow('Ended')
})

test.each([500, 1e6])(
  'newest first, equal times are reversed, with runs of %i bytes',
  async (bytes) => {
    const sorter = new EventSorter(bytes, { newestFirst: true })
    onTestFinished(() => sorter.close())
    for (let at = 9n; at >= 0n; at--) await sorter.add({ ...one, time: at / 5n }, String(at))
    let places = ''
    for await (const { place } of sorter.sorted(new AbortController().signal)) places += place
    expect(places).toBe('0123456789')
  },
)
