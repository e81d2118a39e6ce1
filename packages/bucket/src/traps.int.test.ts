/** Faults that other programs have had, which keep a log in object storage. */
import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { entriesIn, newWorld, textsOf } from '../tests-support/world.js'
import type { BucketLog } from './open-bucket-log.js'

async function ship(log: BucketLog, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    await log.append('t', text)
    await log.bucket.flush()
  }
}

test('trap: two writers ruin a backup', async () => {
  await using world = await newWorld()
  const frozen = await world.open('one')
  await ship(frozen, 'a')
  const next = await world.open('two')
  await ship(next, 'b')
  await expect(ship(frozen, 'c')).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  expect(frozen.status()).toMatchObject({ writable: false, bucket: { role: 'stopped' } })
  await expect(frozen.close()).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  await next.close()
  const before = await entriesIn(world.path('one'))
  await expect(world.open('one')).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
  expect(await entriesIn(world.path('one'))).toEqual(before)
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('two')))
})

test('trap: collection deletes the fence', async () => {
  await using world = await newWorld()
  const frozen = await world.open('one', { durability: 'bucket' })
  const next = await world.open('two')
  await ship(next, 'b')
  await next.bucket.purge()
  await expect(frozen.append('t', 'c')).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
})

test('trap: a claim lands on a collected number', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  const connection = world.memory.connect()
  connection.fault = async ({ method, name }) => {
    if (method !== 'create' || !name.startsWith('chain/')) return undefined
    connection.fault = () => undefined
    await ship(log, 'a', 'b')
    await log.bucket.purge()
    await log.close()
    return undefined
  }
  const slow = await world.open('two', { connection })
  await ship(slow, 'c')
  await slow.close()
  expect(await textsOf(await world.open('three'))).toEqual(['a', 'b', 'c'])
})

test('trap: a retry collides with itself', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  const failing = log.connection.requests.length + 1
  log.connection.fault = ({ number }) => (number === failing ? 'lost' : undefined)
  await ship(log, 'a', 'b')
  expect(await textsOf(await world.open('two', { readOnly: true }))).toEqual(['a', 'b'])
})

test.each(['ignored', 'ignored in races'] as const)(
  'trap: conditions are %s',
  async (conditions) => {
    await using world = await newWorld()
    world.memory.conditions = conditions
    await expect(world.open('one')).rejects.toThrow('ignores the condition')
    expect(world.memory.names()).toEqual([])
  },
)

test('trap: shipping stops silently', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('t', 'a')
  log.connection.fault = () => new GoetheError('GOETHE_FORBIDDEN', 'no')
  const reported = new Promise((resolve) => log.once('error', resolve))
  world.time.advance(1000)
  await reported
  expect(log.status().bucket).toMatchObject({ behindMs: 1000, error: { code: 'GOETHE_FORBIDDEN' } })
  log.connection.fault = () => undefined
  await expect
    .poll(() => (world.time.advance(1000), log.status().bucket), { interval: 1 })
    .toMatchObject({ behindBytes: 0, error: undefined })
})

test('trap: nothing ships after a restore', async () => {
  await using world = await newWorld()
  for (const name of ['one', 'two']) {
    const log = await world.open(name)
    await log.append('t', name)
    const links = world.memory.names('chain/').length
    world.time.advance(1000)
    await world.memory.until(() => world.memory.names('chain/').length > links)
    await world.kill(log)
  }
  expect(await textsOf(await world.open('three'))).toEqual(['one', 'two'])
})

test('trap: collection breaks a running restore', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { limits: { objectBytes: 1 } } })
  await ship(log, 'a')
  await log.bucket.purge()
  const connection = world.memory.connect()
  connection.fault = async ({ name }) => {
    if (!name.startsWith('parts/')) return undefined
    connection.fault = () => undefined
    await ship(log, 'b')
    await log.bucket.purge()
    await log.close()
    return undefined
  }
  expect(await entriesIn(await world.restore({ connection }))).toEqual(
    await entriesIn(world.path('one')),
  )
})

test('trap: a replica waits forever at a gap', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await ship(log, 'a')
  const replica = await world.open('two', { readOnly: true })
  await ship(log, 'b', 'c')
  await log.trim('t', { before: 2 })
  await log.bucket.purge()
  await expect
    .poll(() => (world.time.advance(20_000), textsOf(replica)), { interval: 1 })
    .toEqual(['b', 'c'])
})

test('trap: listing dominates the bill', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  const replica = await world.open('two', { readOnly: true })
  // The upkeep of the opening lists.
  world.time.advance(1)
  await log.bucket.purge()
  await replica.bucket.flush()
  for (const { connection } of [log, replica]) connection.requests.length = 0
  await ship(log, 'a', 'b', 'c')
  world.time.advance(2000)
  await expect.poll(() => textsOf(replica), { interval: 1 }).toHaveLength(3)
  const requests = [...log.connection.requests, ...replica.connection.requests]
  expect(requests.filter(({ method }) => method === 'list')).toEqual([])
})

test('trap: long chains restore slowly', async () => {
  await using world = await newWorld()
  const log = await world.open('one', {
    durability: 'bucket',
    bucket: { limits: { rollLinks: 32 } },
  })
  for (let at = 0; at < 96; at++) await log.append('t', `${at}`)
  await log.close()
  const connection = world.memory.connect()
  expect(await entriesIn(await world.restore({ connection }))).toEqual(
    await entriesIn(world.path('one')),
  )
  expect(connection.requests.length).toBeLessThan(20)
})

test('trap: metadata outgrows memory', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { limits: { checkpointBytes: 40_000 } } })
  for (let at = 0; at < 24; at++) await ship(log, `${at}`)
  await world.memory.until(() => world.memory.names('checkpoints/').length > 1)
  await log.close()
  // No object lists the links, and a restore reads them page by page from the last checkpoint on.
  for (const name of world.memory.names('checkpoints/'))
    expect(world.memory.objects.get(name)!.bytes.length).toBeLessThan(600)
  world.memory.pageObjects = 3
  const connection = world.memory.connect()
  expect(await entriesIn(await world.restore({ connection }))).toEqual(
    await entriesIn(world.path('one')),
  )
  expect(connection.requests.map(({ name }) => name)).not.toContain('chain/0000000000000003')
})
