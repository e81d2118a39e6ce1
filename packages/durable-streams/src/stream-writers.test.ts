import { EventLog } from '@goethe/core'
import { beforeEach, expect, test, vi } from 'vitest'
import { CopyLevel } from '../../core/tests-support/copy-level.js'
import { type AppendRequest, appendToStream } from './append-to-stream.js'
import { createStream } from './create-stream.js'
import { deleteStream } from './delete-stream.js'
import { gapRefusalsMax } from './lasting-gaps.js'
import { writersTopicOf } from './stream-topics.js'
import { Streams } from './streams.js'
import { TopicLocks } from './topic-locks.js'
import { dropWriterRecords, recordsPerCompaction } from './writer-records.js'

let log: EventLog
let streams: Streams
const locks = new TopicLocks()
const chat = {
  topic: 'chat',
  contentType: 'application/json',
  charset: undefined,
  onMessage: () => undefined,
  body: Buffer.from('1'),
}
const tags = ['stream-producer:anna', 'stream-seq']

const create = () =>
  createStream(streams, locks, {
    ...chat,
    expiry: {},
    mayDelete: true,
    isClosed: false,
    fork: undefined,
  })
const append = (more: Partial<AppendRequest>) =>
  appendToStream(streams, locks, {
    ...chat,
    closes: false,
    sparesTypedTopic: false,
    producer: undefined,
    streamSeq: undefined,
    signal: new AbortController().signal,
    ...more,
  })
const isNew = async (seq: number, id = 'anna', epoch = 1) =>
  (await append({ producer: { id, epoch, seq } })).isNew

beforeEach(async () => {
  log = await EventLog.open(new CopyLevel())
  streams = new Streams(log, () => 0n)
  await create()
  await isNew(0)
  await append({ producer: { id: 'anna', epoch: 1, seq: 1 }, streamSeq: 'm' })
  return () => log.close()
})

test.each<[string, () => Promise<unknown>]>([
  ['a trim', () => log.trim('chat', { before: 4 })],
  ['a redaction', () => log.redact('*', { match: { tags }, reason: 'asked', keepTags: [] })],
  [
    'a forged mark',
    () =>
      log.append('chat', { tags, metadata: { producerEpoch: 9, producerSeq: 9, streamSeq: 'z' } }),
  ],
  [
    'a compaction of their records',
    async () => {
      for (let seq = 0; seq < recordsPerCompaction; seq++) await isNew(seq, 'bert')
      expect((await log.describe(writersTopicOf('chat'))).count).toBeLessThan(100)
      await log.trim('chat', { before: 4 })
    },
  ],
])('writers continue after %s', async (_, disturb) => {
  await disturb()
  await expect(isNew(0, 'anna', 0)).rejects.toMatchObject({ status: 403 })
  expect([await isNew(1), await isNew(2)]).toEqual([false, true])
  await expect(append({ streamSeq: 'm' })).rejects.toMatchObject({ status: 409 })
  await append({ streamSeq: 'n' })
})

test('a request counts that an earlier version stored without a record', async () => {
  await log.append(
    'chat',
    { tags, metadata: { producerEpoch: 1, producerSeq: 2 } },
    { keepRecords: true },
  )
  expect([await isNew(2), await isNew(3)]).toEqual([false, true])
})

test.each<[string, () => Promise<unknown>]>([
  ['stream', () => deleteStream(streams, locks, 'chat')],
  ['topic', () => log.deleteTopic('chat')],
])('a deleted %s forgets its writers', async (_, remove) => {
  const remaining = async () => {
    await dropWriterRecords(streams, log, writersTopicOf('chat'))
    return log.topics({ prefix: writersTopicOf('chat') })
  }
  await remove()
  await log.append('chat', '2')
  expect(await isNew(0)).toBe(true)
  expect(await remaining()).toHaveLength(1)
  await remove()
  expect(await remaining()).toEqual([])
})

test.each<[string, () => Promise<unknown>]>([
  ['a message is stored', () => isNew(1)],
  ['a stream exists', create],
  [
    'a stream is closed',
    async () => {
      const closing = { closes: true, body: Buffer.alloc(0) }
      await append(closing)
      await append(closing)
    },
  ],
])('a member without its leader does not answer that %s already', async (_, ask) => {
  vi.spyOn(log, 'confirm').mockRejectedValue(new Error('no leader'))
  await expect(ask()).rejects.toThrow('no leader')
})

test('a producer whose gap never closes gets an error that clients do not retry', async () => {
  await log.deleteTopic('chat')
  await expect(isNew(2)).rejects.toMatchObject({ status: 409 })
  for (let count = 0; count < gapRefusalsMax; count++) await isNew(2).catch(() => undefined)
  await expect(isNew(2)).rejects.toMatchObject({ status: 400 })
  expect(await isNew(0, 'anna', 2)).toBe(true)
})
