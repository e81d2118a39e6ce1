import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { toEventStream } from './index.js'

it('has an id and JSON for each event, and ends with them', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', [{ type: 'Placed', payload: 'Faust\n' }])
  const [event] = await log.read('orders').toArray()
  const text = await new Response(toEventStream(log.read('orders'))).text()
  expect(text).toBe(`id: ${event!.id}\ndata: ${JSON.stringify(event)}\n\n`)
  expect(JSON.parse(text.split('data: ')[1]!)).toMatchObject({ type: 'Placed', payload: 'Faust\n' })
})

it('first sends the id after which it begins, and takes no text for that', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const streamAfter = (beginsAfter: bigint) => toEventStream(log.read('orders'), { beginsAfter })
  expect(await new Response(streamAfter(0n)).text()).toBe('id: 0\n\n')
  expect(() => streamAfter('end' as never)).toThrow("'beginsAfter' must be a bigint")
})

it('shows that it lives while there are no events, and loses none', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const stream = toEventStream(log.read('orders', { follow: true }), { heartbeatMs: 1 })
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader()
  expect((await reader.read()).value).toBe(': heartbeat\n\n')
  await log.append('orders', 'Faust')
  let text = ''
  while (!text.includes('Faust')) text = (await reader.read()).value!
  await reader.cancel()
})

it('ends without an error when the signal of the read fires', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'Faust')
  const stopping = new AbortController()
  const events = log.read('orders', { follow: true, signal: stopping.signal })
  const reader = toEventStream(events).getReader()
  expect((await reader.read()).done).toBe(false)
  stopping.abort()
  expect((await reader.read()).done).toBe(true)
})

it('ends the read when the client goes away', async () => {
  let isEnded = false
  const batches = {
    next: () => new Promise<never>(() => undefined),
    return: () => {
      isEnded = true
      return Promise.resolve({ done: true as const, value: undefined })
    },
    [Symbol.asyncIterator]: () => batches,
  }
  await toEventStream({ batches: () => batches }).cancel()
  expect(isEnded).toBe(true)
})
