// A client that sends its whole request before it reads the answer, as browsers do.
import { once } from 'node:events'
import { type Socket, connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

const mebibyte = Buffer.alloc(1024 * 1024)
const flags = { limitsMessageBytesMax: '17MiB', limitsInFlightBytes: '17MiB' }

async function begin({ server }: TestServer, header: string): Promise<Socket> {
  const socket = connect(server.addresses.http.port, '127.0.0.1')
  await once(socket, 'connect')
  socket.write(`POST /v1/topics/a/events HTTP/1.1\r\nhost: localhost\r\n${header}\r\n\r\n`)
  return socket
}

async function send(socket: Socket, chunk: Uint8Array, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent++) {
    if (!socket.write(chunk)) await once(socket, 'drain')
  }
}

test('a client that sends too much gets the answer', async () => {
  await using server = await startTestServer({ flags })
  const socket = await begin(server, `content-length: ${40 * mebibyte.length}`)
  await send(socket, mebibyte, 40)
  const answer = await text(socket)
  expect(answer).toMatch(/^HTTP\/1\.1 413 [^]*GOETHE_EVENT_TOO_LARGE/)
  expect(answer).toMatch(/^connection: close\r$/im)
})

test('a client that does not say how much it sends gets the answer', async () => {
  await using server = await startTestServer({ flags })
  const socket = await begin(server, 'transfer-encoding: chunked')
  const size = mebibyte.length.toString(16)
  await send(socket, Buffer.concat([Buffer.from(`${size}\r\n`), mebibyte, Buffer.from('\r\n')]), 40)
  socket.end('0\r\n\r\n')
  expect(await text(socket)).toMatch(/^HTTP\/1\.1 4\d\d [^]*GOETHE_(LIMIT|EVENT_TOO_LARGE)/)
})

test('a client gets the answer before it has sent all, and has 30 seconds for the rest', async () => {
  const clock = manualClock(new Date())
  await using server = await startTestServer({ flags, clock })
  const socket = await begin(server, `content-length: ${40 * mebibyte.length}`)
  expect(String((await once(socket, 'data'))[0])).toContain('GOETHE_EVENT_TOO_LARGE')
  await send(socket, mebibyte, 20)
  const closed = once(socket, 'close')
  clock.advance(30_000)
  await closed
})

test('a client whose chunks never end has 30 seconds too', async () => {
  const clock = manualClock(new Date())
  await using server = await startTestServer({ flags, clock })
  const socket = await begin(server, 'transfer-encoding: chunked')
  const answered = once(socket, 'data')
  socket.write(`${(40 * mebibyte.length).toString(16)}\r\n`)
  await send(socket, mebibyte, 18)
  expect(String((await answered)[0])).toMatch(/^HTTP\/1\.1 4\d\d /)
  // The server may reset a connection whose last bytes it has not read.
  const closed = once(socket, 'close').catch(() => undefined)
  clock.advance(30_000)
  await closed
})
