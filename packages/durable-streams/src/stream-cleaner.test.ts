import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { CopyLevel } from '../../core/tests-support/copy-level.js'
import { type CreateRequest, createStream } from './create-stream.js'
import { deleteStream } from './delete-stream.js'
import { StreamCleaner } from './stream-cleaner.js'
import { Streams } from './streams.js'
import { TopicLocks } from './topic-locks.js'

const second = 1000
const minute = 60 * second

async function open() {
  const clock = manualClock()
  const log = await EventLog.open(new CopyLevel(), { clock })
  const streams = new Streams(log, () => clock.now())
  const logger = { warn: () => undefined }
  const cleaner = new StreamCleaner({ streams, log, clock, logger, isWritable: () => true })
  cleaner.start()
  const locks = new TopicLocks()
  return {
    log,
    streams,
    clock,
    cleaner,
    texts: async (topic: string) => (await log.read(topic).toArray()).map((event) => event.text()),
    create: (topic: string, more: Partial<CreateRequest> = {}) => {
      return createStream(streams, locks, {
        topic,
        contentType: 'text/plain',
        charset: undefined,
        onMessage: () => undefined,
        expiry: {},
        mayDelete: true,
        isClosed: false,
        fork: undefined,
        body: Buffer.from('x'),
        ...more,
      })
    },
    async [Symbol.asyncDispose]() {
      cleaner.stop()
      await log.close()
    },
  }
}

test('an expired stream is removed, and later also its state', async () => {
  await using opened = await open()
  const { log, clock, create } = opened
  await create('short', { expiry: { ttlSeconds: 60 } })
  await create('long', { expiry: { ttlSeconds: 3600 } })
  clock.advance(2 * minute)
  await expect.poll(() => log.topics()).toEqual(['.stream/long', '.stream/short', 'long'])
  clock.advance(9 * minute)
  clock.advance(2 * minute)
  await expect.poll(() => log.topics()).toEqual(['.stream/long', 'long'])
})

test('a stream that is read does not expire', async () => {
  await using opened = await open()
  const { streams, clock, create } = opened
  await create('read', { expiry: { ttlSeconds: 60 } })
  for (let reads = 0; reads < 5; reads++) {
    clock.advance(40 * second)
    const stream = await streams.load('read')
    expect(stream.presence).toBe('present')
    streams.touch(stream)
    await expect.poll(async () => (await streams.load('read')).usedAt).toBe(clock.now())
  }
  clock.advance(67 * second)
  expect((await streams.load('read')).presence).toBe('absent')
})

test('an expired source stays until its last fork is deleted', async () => {
  await using opened = await open()
  const { log, streams, clock, create } = opened
  await create('source', { expiry: { ttlSeconds: 60 } })
  const fork = { source: 'source', offset: undefined, subOffset: 0 }
  await create('fork', { fork, expiry: { ttlSeconds: 86_400 }, body: Buffer.alloc(0) })
  clock.advance(2 * minute)
  await expect.poll(async () => (await streams.load('source')).record.deleted).toBe('kept')
  expect(await log.topics({ prefix: 's' })).toEqual(['source'])
  await deleteStream(streams, new TopicLocks(), 'fork')
  clock.advance(10 * second)
  await expect.poll(() => log.topics({ prefix: 's' })).toEqual([])
})

test('events of a deleted stream go, and those that came later stay', async () => {
  await using opened = await open()
  const { log, streams, clock, create } = opened
  await create('again')
  await deleteStream(streams, new TopicLocks(), 'again')
  await create('again', { body: Buffer.from('new') })
  expect(await log.read('again').toArray()).toHaveLength(2)
  clock.advance(10 * second)
  const texts = async () => (await log.read('again').toArray()).map((event) => event.text())
  await expect.poll(texts).toEqual(['new'])
  clock.advance(20 * minute)
  expect((await streams.load('again')).presence).toBe('present')
})

test.each(['ttlSeconds', 'expiresAt'])('an event after the end by %s stays', async (kind) => {
  await using opened = await open()
  const { log, clock, cleaner, create, texts } = opened
  const expiresAt = new Date(Number(clock.now() / 1_000_000n) + second).toISOString()
  await create('audit', { expiry: kind === 'expiresAt' ? { expiresAt } : { ttlSeconds: 1 } })
  await log.append('audit', 'in time')
  clock.advance(2 * second)
  await log.append('audit', 'later')
  clock.advance(2 * second)
  await cleaner.clean(['audit'])
  expect(await texts('audit')).toEqual(['later'])
})

test('an expiry removes no events of other APIs if its author may not delete them', async () => {
  await using opened = await open()
  const { log, clock, cleaner, create, texts } = opened
  const limited = { expiry: { ttlSeconds: 1 }, mayDelete: false }
  for (const topic of ['audit', 'own']) await create(topic, limited)
  const { metadata } = (await log.seek('audit', 'end'))!
  await log.append('audit', { payload: 'of the owner', metadata })
  clock.advance(2 * second)
  await cleaner.clean(['audit', 'own'])
  expect([await texts('audit'), await texts('own')]).toEqual([['of the owner'], []])
})

test('an event after the deletion of a source outlives its forks', async () => {
  await using opened = await open()
  const { log, streams, cleaner, create, texts } = opened
  await create('source')
  const fork = { source: 'source', offset: undefined, subOffset: 0 }
  for (const topic of ['one', 'two']) await create(topic, { fork })
  await deleteStream(streams, new TopicLocks(), 'source')
  await log.append('source', 'later')
  for (const topic of ['one', 'two'])
    await cleaner.clean(await deleteStream(streams, new TopicLocks(), topic))
  expect(await texts('source')).toEqual(['later'])
})
