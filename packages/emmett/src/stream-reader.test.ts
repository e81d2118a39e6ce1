import { expect, test, vi } from 'vitest'
import { memoryLog } from '../../client/tests-support/test-server.js'
import { getGoetheEventStore } from './event-store.js'

test.each([0n, 1n])(
  'a read behind version %s has the version of the events that it returns',
  async (known) => {
    await using log = await memoryLog()
    if (known > 0n) await log.append('account', { type: 'Requested' })
    vi.spyOn(log, 'describe').mockImplementationOnce(async (topic) => {
      await log.append(topic, { type: 'Opened' })
      return log.describe(topic)
    })
    const read = await getGoetheEventStore(log).readStream('account', { from: known + 1n })
    expect(read.currentStreamVersion).toBe(known + BigInt(read.events.length))
  },
)

test.each([0, 1, 5])(
  'a read begins again if a new stream of %i events replaces its own',
  async (count) => {
    await using log = await memoryLog()
    await log.append('account', new Array(3).fill({ type: 'Old' }))
    const reader = log.read('account')
    const old = await reader.toArray()
    // As a client does, which asks for the next page after the deletion.
    reader[Symbol.asyncIterator] = async function* () {
      yield* old.slice(0, 2)
      await log.deleteTopic('account')
      if (count > 0) await log.append('account', new Array(count).fill({ type: 'New' }))
      yield* log.read('account')
    }
    vi.spyOn(log, 'read').mockReturnValueOnce(reader as never)
    const read = await getGoetheEventStore(log).readStream('account')
    expect(read.events.map(({ type }) => type)).toEqual(new Array(count).fill('New'))
    expect(read).toMatchObject({ currentStreamVersion: BigInt(count), streamExists: count > 0 })
  },
)

test('a stream that comes and goes during a read does not exist', async () => {
  await using log = await memoryLog()
  vi.spyOn(log, 'describe').mockImplementationOnce(async (topic) => {
    await log.append(topic, { type: 'Opened' })
    const description = await log.describe(topic)
    await log.deleteTopic(topic)
    return description
  })
  const read = await getGoetheEventStore(log).readStream('account')
  expect(read).toEqual({ events: [], currentStreamVersion: 0n, streamExists: false })
})

test('a read ends although a trim overtakes each attempt', async () => {
  await using log = await memoryLog()
  await log.append('account', new Array(10).fill({ type: 'Paid' }))
  const read = log.read.bind(log)
  let before = 1
  vi.spyOn(log, 'read').mockImplementation((topic, options) => {
    const reader = read(topic, options)
    // As with a client, only a second read tells of removals.
    delete reader.removals
    const toArray = reader.toArray.bind(reader)
    reader.toArray = () => log.trim('account', { before: ++before }).then(toArray)
    return reader as never
  })
  const found = await getGoetheEventStore(log).readStream('account', { maxCount: 1n })
  expect(found).toMatchObject({ currentStreamVersion: 3n, events: [{ type: 'Paid' }] })
})

test.each([
  [1n, 0n],
  [3n, 2n],
  [3n, 1n],
])('the empty range from %s to %s has the version of its end', async (from, to) => {
  await using log = await memoryLog()
  await log.append('account', new Array(5).fill({ type: 'Paid' }))
  const read = await getGoetheEventStore(log).readStream('account', { from, to })
  expect(read).toEqual({ events: [], currentStreamVersion: to, streamExists: true })
})

test.each([
  [1, [3n, 4n, 5n, 6n, 7n, 8n]],
  [3, [7n, 8n]],
])('a stream has no gap after %i reads with a trim between two pages', async (trims, positions) => {
  await using log = await memoryLog()
  await log.append('account', new Array(8).fill({ type: 'Paid' }))
  const read = log.read.bind(log)
  vi.spyOn(log, 'read').mockImplementation((topic, options) => {
    const reader = read(topic, options)
    if (options?.from !== 'start' || trims-- <= 0) return reader as never
    reader[Symbol.asyncIterator] = async function* () {
      const [first] = await read(topic).toArray()
      yield first!
      await log.trim('account', { before: first!.sequence + 2 })
      yield* read(topic)
    }
    return reader as never
  })
  const { events } = await getGoetheEventStore(log).readStream('account')
  expect(events.map(({ metadata }) => metadata.streamPosition)).toEqual(positions)
})

test('a read of a trimmed range ends while a writer keeps only the last event', async () => {
  await using log = await memoryLog()
  const describe = log.describe.bind(log)
  vi.spyOn(log, 'describe').mockImplementation(async (topic) => {
    const { lastSequence } = await log.append(topic, new Array(2).fill({ type: 'Paid' }))
    expect(lastSequence).toBeLessThan(40)
    await log.trim(topic, { before: lastSequence })
    return describe(topic)
  })
  expect((await getGoetheEventStore(log).readStream('account', { to: 1n })).events).toEqual([])
})

test('a stream of an embedded log takes one read', async () => {
  await using log = await memoryLog()
  await log.append('account', { type: 'Opened' })
  const read = vi.spyOn(log, 'read')
  expect((await getGoetheEventStore(log).readStream('account')).currentStreamVersion).toBe(1n)
  expect(read).toHaveBeenCalledOnce()
})

test("a new stream may have a name that ends with '*'", async () => {
  await using log = await memoryLog()
  const store = getGoetheEventStore(log)
  expect(await store.readStream('user-a*')).toMatchObject({ events: [], streamExists: false })
})
