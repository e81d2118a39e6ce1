import { EmmettError, reactor } from '@event-driven-io/emmett'
import { expect, test } from 'vitest'
import { memoryLog } from '../../client/tests-support/test-server.js'
import { getGoetheEventStore } from './event-store.js'

test('a stream with a lost event is read only if the program says what takes its place', async () => {
  await using log = await memoryLog()
  const lost = { metadata: { redacted: { at: '2026-01-01', reason: 'damage', lost: true } } }
  await log.append('user', [{ type: 'Named', data: { name: 'Ada' } }, lost], { keepRecords: true })
  await log.redact('user', { match: { types: ['Named'] }, reason: 'asked', keepTags: [] })
  await expect(getGoetheEventStore(log).readStream('user')).rejects.toThrow('destroyed event 2')
  const store = getGoetheEventStore(log, {
    replaceRedacted: ({ type }) => (type === 'Named' ? { type, data: { name: '?' } } : undefined),
  })
  expect(await store.readStream('user')).toMatchObject({
    currentStreamVersion: 2n,
    events: [
      { data: { name: '?' }, metadata: { streamPosition: 1n, redacted: { reason: 'asked' } } },
    ],
  })
})

test('a payload that is not JSON stops only a processor that asks for it', async () => {
  await using log = await memoryLog()
  await log.append('mixed', [
    { type: 'Scanned', payload: Uint8Array.of(255) },
    { type: 'Added', data: 5 },
  ])
  const seen: unknown[] = []
  const run = (type: string): Promise<void> => {
    const processor = reactor({
      processorId: type,
      canHandle: [type],
      eachMessage: ({ data }) => void seen.push(data),
      stopAfter: () => true,
    })
    return getGoetheEventStore(log)
      .consumer({ processors: [processor] })
      .start()
  }
  await run('Added')
  await expect(run('Scanned')).rejects.toThrow(SyntaxError)
  expect(seen).toEqual([5])
})

test('a reactor without types gets a payload that is not JSON as text or bytes', async () => {
  await using log = await memoryLog()
  await log.append('mixed', [
    { type: 'Noted', payload: 'plain text' },
    { type: 'Scanned', payload: Uint8Array.of(255) },
    { type: 'Added', data: 5 },
  ])
  const seen: unknown[] = []
  const consumer = getGoetheEventStore(log).consumer()
  consumer.reactor({
    processorId: 'audit',
    eachMessage: ({ data }) => void seen.push(data instanceof Uint8Array ? [...data] : data),
    stopAfter: ({ type }) => type === 'Added',
  })
  await consumer.start()
  expect(seen).toEqual(['plain text', [255], 5])
})

test('an event for which a handler returns an error is not handled', async () => {
  await using log = await memoryLog()
  await log.append('mails', [{ type: 'Good' }, { type: 'Bad' }])
  const consumer = getGoetheEventStore(log).consumer()
  consumer.reactor({
    processorId: 'mailer',
    eachMessage: ({ type }) =>
      type === 'Bad' ? { type: 'STOP', error: new EmmettError('no') } : undefined,
  })
  await expect(consumer.start()).rejects.toThrow('no')
  expect(await log.cursor('*', 'mailer').lag()).toBe(1)
})

test('an append refuses content that JSON would lose, but takes a bigint', async () => {
  await using log = await memoryLog()
  const store = getGoetheEventStore(log)
  const append = (items: unknown) =>
    store.appendToStream('cart', [{ type: 'Filled', data: { items } }])
  await expect(append(new Map([['Faust', 2]]))).rejects.toThrow(
    "'data.items' is an instance of Map",
  )
  await append({ Faust: 2n })
  expect((await store.readStream('cart')).events).toMatchObject([
    { data: { items: { Faust: '2' } } },
  ])
})
