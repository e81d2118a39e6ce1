import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { encodeEvents } from '../../contract/format/block-parts.js'
import { EventLog } from '../../index.js'
import { appendId, keyspaces } from '../store/keyspace.js'
import { manualClock } from '../../testing.js'

const one = new Uint8Array([1])

it('reads back from a sequence, also from the first one and from one that is gone', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel<string, string>(), { clock })
  const back = async (from: number): Promise<number[]> =>
    (await log.read('a', { from, reverse: true }).toArray()).map(({ sequence }) => sequence)
  await log.append('a', [one, one, one])
  clock.advance(1000)
  await log.append('a', [one, one])
  expect(await back(0)).toEqual([])
  expect(await back(1)).toEqual([1])
  expect(await back(4)).toEqual([4, 3, 2, 1])
  expect(await back(9)).toEqual([5, 4, 3, 2, 1])
  for (const before of [3, 4]) {
    await log.trim('a', { before })
    expect(await back(before - 1)).toEqual([])
    expect(await back(before)).toEqual([before])
    expect((await log.seek('a', before, { nearest: 'previous' }))?.sequence).toBe(before)
  }
})

it('finds each sequence with few reads, however long the pauses between bursts are', async () => {
  const clock = manualClock()
  const database = new MemoryLevel<string, string>()
  await using log = await EventLog.open(database, { clock })
  for (let at = 0; at < 1000; at++) {
    clock.advance(at % 10 > 0 ? 1 : at % 30 > 0 ? 600_000 : at * 200_000)
    await log.append('a', one)
  }
  const reads = vi.spyOn(database, 'iterator')
  for (let sequence = 1; sequence <= 1000; sequence += 3) {
    expect((await log.seek('a', sequence))?.sequence).toBe(sequence)
  }
  expect(reads.mock.calls.length / 334).toBeLessThan(10)
})

it('finds sequences near known blocks, also after these have gone', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel<string, string>(), { clock })
  for (let at = 0; at < 50; at++) {
    clock.advance(at * at)
    await log.append('a', new Array<Uint8Array>(1 + (at % 7)).fill(one))
  }
  await log.seek('a', 25)
  const { storeReads } = log.status()
  await log.seek('a', 26)
  expect(log.status().storeReads - storeReads).toBe(1)
  await log.trim('a', { before: 40 })
  for await (const { sequence, id } of log.read('a'))
    expect((await log.seek('a', sequence))?.id).toBe(id)
})

it.for([1, 2, 3, 4, 5])('finds a sequence if a merge comes before read %i', async (mergeAt) => {
  const clock = manualClock()
  const views = { keyEncoding: 'view', valueEncoding: 'view' }
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  await using log = await EventLog.open(database, { clock })
  for (const [count, pauseMs] of [
    [4, 1],
    [6, 7000],
    [4, 0],
  ]) {
    await log.append('a', new Array<Uint8Array>(count!).fill(one))
    clock.advance(pauseMs!)
  }
  const events = await log.read('a').toArray()
  const keyOf = (sequence: number) =>
    appendId(keyspaces('').events.topicPrefix('a'), events[sequence - 1]!.id)
  const iterator = database.iterator.bind(database)
  let reads = 0
  vi.spyOn(database, 'iterator').mockImplementation((options) => {
    if (++reads === mergeAt) {
      const value = encodeEvents(events, { isMerged: true })
      void database.batch([
        { type: 'del', key: keyOf(4) },
        { type: 'del', key: keyOf(10) },
        { type: 'put', key: keyOf(14), value },
      ])
    }
    return iterator(options)
  })
  expect((await log.seek('a', 6))?.sequence).toBe(6)
})

it.for(['damaged', 'missing'])('a read back from an event of a %s block rejects', async (kind) => {
  const database = new MemoryLevel<Uint8Array, Uint8Array>({
    keyEncoding: 'view',
    valueEncoding: 'view',
  })
  await using log = await EventLog.open(database)
  await log.append('a', [one, one, one])
  const { lastId } = await log.append('a', [one, one, one])
  await log.read('a').toArray()
  // A disk does not tell the log of its damage.
  const key = appendId(keyspaces('').events.topicPrefix('a'), lastId)
  database.removeAllListeners('write')
  await (kind === 'missing' ? database.del(key) : database.put(key, new Uint8Array(0)))
  const back = log.read('a', { from: 6, reverse: true }).toArray()
  await expect(back).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})
