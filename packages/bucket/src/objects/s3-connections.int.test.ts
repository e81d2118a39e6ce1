import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { type AddressInfo, type Socket, createServer } from 'node:net'
import { manualClock } from '@goethe/core/testing'
import { expect, onTestFinished, test } from 'vitest'
import { loopbackServer } from '../../tests-support/loopback-server.js'
import { type Answer, S3Connections, silenceMs } from './s3-connections.js'

const timedOut = { code: 'ETIMEDOUT' }

function client() {
  const clock = manualClock()
  const connections = new S3Connections(clock)
  onTestFinished(() => connections.close())
  const send = (endpoint: string, body?: Uint8Array): Promise<Answer> => {
    const headers = { 'Content-Length': body?.length ?? 0 }
    return connections.send(new URL(endpoint), { method: 'PUT', path: '/', headers, body })
  }
  return { clock, send }
}

/** Starts a request, and resolves when the server has its headers. */
async function begun(body?: Uint8Array) {
  const { clock, send } = client()
  let onRequest!: (request: IncomingMessage, response: ServerResponse) => void
  const arrived = new Promise<[IncomingMessage, ServerResponse]>((resolve) => {
    onRequest = (...both) => resolve(both)
  })
  const { endpoint } = await loopbackServer(onRequest)
  const sent = send(endpoint, body)
  const [request, response] = await arrived
  return { clock, sent, request, response }
}

/** Sends the headers of an answer. Resolves with a function that sends more, and waits until the client has it. */
async function answering(response: ServerResponse): Promise<(bytes: number) => Promise<unknown>> {
  const answer = await new Promise<IncomingMessage>((resolve) => {
    const onAnswer = (message: unknown): void => {
      unsubscribe('http.client.response.finish', onAnswer)
      resolve((message as { response: IncomingMessage }).response)
    }
    subscribe('http.client.response.finish', onAnswer)
    response.flushHeaders()
  })
  return (bytes) => {
    response.write(Buffer.alloc(bytes))
    return once(answer, 'data')
  }
}

test('a TLS handshake that never ends times out', async () => {
  const { clock, send } = client()
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const sent = send(`https://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const [socket] = (await once(server, 'connection')) as [Socket]
  clock.advance(silenceMs)
  await expect(sent).rejects.toMatchObject(timedOut)
  socket.destroy()
  server.close()
})

test('a request without an answer times out', async () => {
  const { clock, sent } = await begun()
  clock.advance(silenceMs)
  await expect(sent).rejects.toMatchObject(timedOut)
})

test('an answer that drips times out', async () => {
  const { clock, sent, response } = await begun()
  const more = await answering(response)
  for (let drop = 0; drop < 4; drop++) {
    await more(1)
    clock.advance(silenceMs / 4)
  }
  await expect(sent).rejects.toMatchObject(timedOut)
})

test('a slow download goes on', async () => {
  const { clock, sent, response } = await begun()
  const more = await answering(response)
  for (let step = 0; step < 10; step++) {
    await more(8192)
    clock.advance(silenceMs - 1)
  }
  response.end()
  expect((await sent).body).toHaveLength(81_920)
})

test('a slow upload goes on, also when buffers hide its progress', async () => {
  const { clock, sent, request, response } = await begun(Buffer.alloc(8 * 1024 * 1024))
  const bytesPerMs = 40
  for await (const chunk of request) clock.advance(Math.ceil((chunk as Buffer).length / bytesPerMs))
  response.end()
  expect(clock.elapsedMs()).toBeGreaterThan(10 * silenceMs)
  expect((await sent).status).toBe(200)
})

test('an upload that stops times out', async () => {
  const { clock, sent } = await begun(Buffer.alloc(8 * 1024 * 1024))
  clock.advance(5 * 60_000)
  await expect(sent).rejects.toMatchObject(timedOut)
})

test('an answer that is cut off is an error', async () => {
  const { sent, response } = await begun()
  const more = await answering(response)
  await more(10)
  response.destroy()
  await expect(sent).rejects.toMatchObject({ code: 'ECONNRESET' })
})
