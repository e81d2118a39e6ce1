import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { describe, expect, it } from 'vitest'
import { EventLog } from '../../index.js'

const endedBy = (word: string) => ({
  code: 'GOETHE_CLOSED',
  message: expect.stringContaining(`The store was ${word}`) as string,
})

describe.each([
  ['abstract-level 3', () => new MemoryLevel()],
  ['abstract-level 1', () => new MemoryLevel1() as unknown as MemoryLevel],
  ['text', () => new MemoryLevel({ storeEncoding: 'utf8' })],
])('on a store of %s', (_, create) => {
  it.each([
    ['close', 'root', 'closed'],
    ['close', 'sublevel', 'closed'],
    ['clear', 'root', 'cleared'],
    ['clear', 'sublevel', 'cleared'],
  ] as const)('%s() of the %s ends all calls', async (method, target, word) => {
    const root = create()
    const sublevel = root.sublevel('log')
    await using log = await EventLog.open(sublevel)
    await log.append('orders', 'Faust')
    const consumer = log.consumer('orders', 'mailer')
    const running = Promise.allSettled([
      log.read('orders', { follow: true }).toArray(),
      consumer.run(() => undefined),
    ])
    await consumer.idle()
    await { root, sublevel }[target][method]()
    const reason = endedBy(word)
    expect(await running).toMatchObject([{ reason }, { reason }])
    await expect(log.append('orders', 'Egmont')).rejects.toMatchObject(reason)
    await expect(log.describe('orders')).rejects.toMatchObject(reason)
  })

  it('the application can clear its own entries', async () => {
    const root = create()
    await using log = await EventLog.open(root)
    await log.append('orders', 'Faust')
    for (const name of ['a', 'event', 'events2', 'z']) await root.sublevel(name).clear()
    await root.clear({ gte: 'a' })
    expect((await log.append('orders', 'Egmont')).firstSequence).toBe(2)
  })

  it('a store that was cleared and closed takes a new log', async () => {
    const root = create()
    const first = await EventLog.open(root)
    await first.append('orders', 'Faust')
    await root.clear()
    await root.close()
    await using second = await EventLog.open(root)
    await first.close()
    expect((await second.append('orders', 'Egmont')).firstSequence).toBe(1)
  })

  it('the log of a closed store leaves the next log alone', async () => {
    const root = create()
    const first = await EventLog.open(root)
    await first.append('orders', 'Faust')
    await root.close()
    await using second = await EventLog.open(root)
    await first.close()
    expect((await second.append('orders', 'Egmont')).firstSequence).toBe(2)
    await expect(EventLog.open(root)).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
  })
})

it('a write during a clear leaves no damaged log', async () => {
  const root = new MemoryLevel() as MemoryLevel & { _clear(options: object): Promise<void> }
  const log = await EventLog.open(root.sublevel('log'))
  const clear = root._clear.bind(root)
  root._clear = async (options) => {
    root._clear = clear
    await clear(options)
    await log.append('orders', 'Faust')
  }
  await root.clear()
  await log.close()
  expect(await root.keys().all()).toEqual([])
})

it('entries that the application restores after a clear stay', async () => {
  const root = new MemoryLevel({ keyEncoding: 'view', valueEncoding: 'view' })
  const log = await EventLog.open(root.sublevel('log'))
  await log.append('orders', 'Faust')
  const saved = await root.iterator().all()
  await root.clear()
  await root.batch(saved.map(([key, value]) => ({ type: 'put', key, value })))
  await log.close()
  expect(await root.iterator().all()).toEqual(saved)
})
