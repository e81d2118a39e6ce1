import { EventLog } from '@goethe/core'
import { expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel, logDatabase } from './index.js'

const fills = [1, 2, 3, 4]
const payloadOf = (fill: number) => new Uint8Array(17_000 - fill).fill(fill)
const fillOf = (bytes: Uint8Array) => bytes.at(-100)
const blocksIn = (operations: { value: Uint8Array }[]) =>
  operations.map(({ value }) => value).filter(({ length }) => length > 16_000)

async function appendAll(log: EventLog): Promise<void> {
  for (const fill of fills) await log.append('scans', payloadOf(fill))
}

it('writes large blocks from the same memory', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level)
  const emit = vi.spyOn(level, 'emit')
  await appendAll(log)
  const blocks = emit.mock.calls.flatMap(([, operations]) => blocksIn(operations))
  expect(new Set(blocks.map(({ buffer }) => buffer)).size).toBe(1)
  expect((await log.read('scans').toArray()).map(({ payload }) => fillOf(payload))).toEqual(fills)
})

it('leaves their bytes to another listener', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level)
  const blocks: Uint8Array[] = []
  level.on('write', (operations) => blocks.push(...blocksIn(operations)))
  await appendAll(log)
  expect(blocks.map(fillOf)).toEqual(fills)
})

it('leaves their bytes to a live reader', async () => {
  await using folder = await tempFolder()
  await using log = await EventLog.open(logDatabase(folder.path))
  const events = log.read('scans', { from: 'end', follow: true, limit: 5 })[Symbol.asyncIterator]()
  await Promise.all([events.next(), log.append('scans', 'first')])
  await appendAll(log)
  for (const fill of fills) expect(fillOf((await events.next()).value.payload)).toBe(fill)
})

it.for([1024, 1e6])(
  'leaves their bytes to caches and to LevelDB, with largeBytes %i',
  async (largeBytes) => {
    await using folder = await tempFolder()
    await using log = await EventLog.open(new SegmentLevel(folder.path, { largeBytes }))
    await log.read('cached').toArray()
    await log.append('cached', payloadOf(0))
    await appendAll(log)
    const events = [...(await log.read('cached').toArray()), ...(await log.read('scans').toArray())]
    expect(events.map(({ payload }) => fillOf(payload))).toEqual([0, ...fills])
  },
)
