/** The client of the protocol's authors, as a program uses it. */
import { DurableStream, IdempotentProducer, stream } from '@durable-streams/client'
import * as client from '@durable-streams/client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ flags: { httpAllowedOrigins: '*' } })
})
afterAll(() => server[Symbol.asyncDispose]())

const urlOf = (name: string): string => `${server.url}/v1/stream/${name}`

test.each(['sse', 'long-poll'] as const)(
  'a reader gets old and new messages of a producer once and in order (%s)',
  async (live) => {
    const url = urlOf(`orders-${live}`)
    const handle = await DurableStream.create({ url, contentType: 'application/json' })
    const errors: unknown[] = []
    const producer = new IdempotentProducer(handle, 'shop', {
      lingerMs: 0,
      onError: (error) => errors.push(error),
    })
    const numbers = Array.from({ length: 300 }, (_, number) => number)
    const produce = async (some: number[]): Promise<void> => {
      for (const number of some) {
        producer.append(JSON.stringify({ number }))
        if (number % 10 === 0) await new Promise(setImmediate)
      }
      await producer.flush()
    }
    await produce(numbers.slice(0, 100))
    const reader = await stream<{ number: number }>({ url, offset: '-1', live })
    const read: number[] = []
    const isComplete = new Promise<void>((resolve) => {
      reader.subscribeJson(({ items }) => {
        read.push(...items.map(({ number }) => number))
        if (read.length >= numbers.length) resolve()
      })
    })
    await produce(numbers.slice(100))
    await isComplete
    reader.cancel()
    expect([read, errors]).toEqual([numbers, []])
  },
)

test('a reader of text gets whole characters, however the bytes were appended', async () => {
  const url = urlOf('text')
  const handle = await DurableStream.create({ url, contentType: 'text/plain' })
  const text = 'Grüße 🌍 an alle\n  mit Abstand'
  const reader = await stream({ url, offset: '-1', live: 'sse' })
  const whole = (async () => {
    let read = ''
    for await (const chunk of reader.textStream()) read += chunk
    return read
  })()
  for (const byte of Buffer.from(text)) await handle.append(new Uint8Array([byte]))
  await handle.close()
  expect(await whole).toBe(text)
  expect(await (await stream({ url, live: false })).text()).toBe(text)
})

test('pages of allowed origins can use all headers of the protocol', async () => {
  const { headers } = await server.send('OPTIONS', '/v1/stream/a', undefined, {
    origin: 'https://app.example.com',
    'access-control-request-method': 'PUT',
  })
  const all = Object.entries(client).flatMap(([name, value]) => {
    return name.endsWith('_HEADER') && typeof value === 'string' ? [value.toLowerCase()] : []
  })
  const allowed = headers.get('access-control-allow-headers')!.split(', ')
  const exposed = headers.get('access-control-expose-headers')!.split(', ')
  expect(all.length).toBeGreaterThan(10)
  expect(all.filter((name) => !allowed.includes(name) && !exposed.includes(name))).toEqual([])
})
