import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog, type ReadOptions } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { logDatabase } from './index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const tags = ['order:1']

describe.each([
  ['a topic', undefined],
  ['a tag', { tags }],
])('a repeated load of %s', (_, match) => {
  /** An order with the events 1, 2 and 3, which was loaded twice. */
  async function loadedOrder(cacheBytesMax?: number) {
    const folder = await tempFolder()
    const path = join(folder.path, 'log')
    const level = logDatabase(path)
    const log = await EventLog.open(level, {
      clock: manualClock(),
      durability: 'os',
      cacheBytesMax,
    })
    const others = match === undefined ? [] : [{ data: 0, tags: ['order:2'] }]
    const add = (data: number) =>
      log.append('orders', [{ type: `Step${data}`, data, tags }, ...others])
    const read = (options?: ReadOptions) => log.read('orders', { match, ...options }).toArray()
    const load = async (options?: ReadOptions) => (await read(options)).map(({ data }) => data)
    const index = level.eventIndex(Buffer.from('!events!'))!
    const ids: bigint[] = []
    for (const data of [1, 2, 3]) ids.push((await add(data)).firstId)
    await load()
    await load()
    return {
      path,
      level,
      log,
      ids,
      add,
      read,
      load,
      /** The number of blocks that a load reads from the store. */
      async cost() {
        using find = vi.spyOn(index, 'find')
        await load()
        return find.mock.settledResults.flatMap(({ value }) => value.hits).length
      },
      /** Runs while the next load waits for its search. */
      duringSearch(run: () => Promise<unknown>) {
        vi.spyOn(index, 'find').mockImplementationOnce((search) =>
          run().then(() => index.find(search)),
        )
      },
      async [Symbol.asyncDispose]() {
        await log.close().catch(() => undefined)
        await folder[Symbol.asyncDispose]()
      },
    }
  }

  it('reads only the events that came since', async () => {
    await using order = await loadedOrder()
    expect(await order.cost()).toBe(0)
    await order.add(4)
    expect([await order.cost(), await order.cost()]).toEqual([1, 0])
    expect(await order.read()).toEqual((await order.read({ reverse: true })).reverse())
  })

  it.each([0, 1000])('reads all events if the cache has %i bytes', async (bytes) => {
    await using order = await loadedOrder(bytes)
    expect(await order.cost()).toBe(3)
  })

  it('reads all events once they are too large', async () => {
    await using order = await loadedOrder()
    const metadata = { note: 'x'.repeat(4000) }
    for (let count = 0; count < 40; count++) await order.log.append('orders', { tags, metadata })
    expect(await order.load()).toHaveLength(43)
    expect(await order.cost()).toBe(43)
    expect(await order.load()).toHaveLength(43)
  })

  it('keeps the bounds of a read', async () => {
    await using order = await loadedOrder()
    const { ids, load } = order
    await order.add(4)
    const { firstId } = await order.add(5)
    expect(await load({ from: firstId })).toEqual([5])
    expect(await load({ from: ids[1]! })).toEqual([2, 3, 4, 5])
    expect(await load({ from: { after: ids[1]! }, limit: 1 })).toEqual([3])
    expect(await load({ to: ids[1]! })).toEqual([1])
  })

  it('has each event once after reads that overlap or end early', async () => {
    await using order = await loadedOrder()
    const all = Array.from({ length: 100 }, (_, at) => at + 1)
    for (const data of all.slice(3)) await order.add(data)
    await order.load({ limit: 5 })
    expect(await Promise.all([order.load(), order.load()])).toEqual([all, all])
    expect(await order.load()).toEqual(all)
  })

  it('has an event that came during the load before', async () => {
    await using order = await loadedOrder()
    order.duringSearch(() => order.add(4))
    await order.load()
    expect(await order.load()).toEqual([1, 2, 3, 4])
  })

  it('does not show what another reader has changed', async () => {
    await using order = await loadedOrder()
    await order.add(4)
    for (const { payload } of await order.read()) payload.fill(0x39)
    expect(await order.load()).toEqual([1, 2, 3, 4])
  })

  it('does not answer another query', async () => {
    await using order = await loadedOrder()
    expect(await order.load({ match: { tags: ['order:2'] } })).toEqual(match ? [0, 0, 0] : [])
  })

  it('lacks trimmed events', async () => {
    await using order = await loadedOrder()
    await order.log.trim('orders', { before: order.ids[1]! })
    expect(await order.load()).toEqual([2, 3])
  })

  it('has no gap if a trim overtakes it', async () => {
    await using order = await loadedOrder()
    await order.add(4)
    const { firstId } = await order.add(5)
    order.duringSearch(() => order.log.trim('orders', { before: firstId }))
    expect(await order.load()).toEqual([5])
  })

  it('lacks the content of a redacted event', async () => {
    await using order = await loadedOrder()
    await order.log.redact('orders', {
      match: { types: ['Step2'] },
      reason: 'request',
      keepTags: [],
    })
    expect(await order.load()).toEqual(match ? [1, 3] : [1, undefined, 3])
  })

  it('lacks the events of a deleted topic', async () => {
    await using order = await loadedOrder()
    await order.log.deleteTopic('orders')
    await order.add(4)
    expect(await order.load()).toEqual([4])
  })

  it('stays cached through trims of other topics, but through no erasure', async () => {
    await using order = await loadedOrder()
    await order.log.append('other', new Array(71).fill('text'))
    for (let before = 2; before <= 71; before++) {
      await order.log.trim('other', { before })
      expect(await order.cost()).toBe(0)
    }
    await order.log.deleteTopic('other')
    expect([await order.cost(), await order.cost(), await order.cost()]).toEqual([3, 3, 0])
  })

  it('returns the cached events before it reports later damage', async () => {
    await using order = await loadedOrder()
    await order.add(4)
    const range = { gt: Buffer.from('!events!'), lt: Buffer.from('!events"') }
    await order.level.put((await order.level.keys(range).all()).at(-1)!, Buffer.alloc(40))
    const seen: unknown[] = []
    await expect(async () => {
      for await (const { data } of order.log.read('orders', { match })) seen.push(data)
    }).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
    expect(seen).toEqual([1, 2, 3])
  })

  it.skipIf(process.platform === 'win32')('fails once the store has stopped', async () => {
    await using order = await loadedOrder()
    order.log.on('error', () => undefined)
    renameSync(order.path, `${order.path}-moved`)
    await expect(order.add(4)).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
    await expect(order.load()).rejects.toMatchObject({ code: 'GOETHE_READ_FAILED' })
  })
})
