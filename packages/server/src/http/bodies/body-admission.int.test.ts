import { once } from 'node:events'
import { type Socket, connect } from 'node:net'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { onEachStore } from '../../../tests-support/each-store.js'
import type { LimitedServer } from '../../../tests-support/limited-server.js'

const mebibyte = 1024 * 1024

/** Starts a request, and sends only this part of its body. */
async function begin(
  { server }: LimitedServer,
  token: string,
  path: string,
  { announced, sent }: { announced: number; sent: Uint8Array },
): Promise<{ socket: Socket; answer: Promise<string> }> {
  const socket = connect(server.server.addresses.http.port, '127.0.0.1')
  await once(socket, 'connect')
  const answer = once(socket, 'data').then(([data]) => String(data))
  socket.write(
    `POST ${path} HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer ${token}\r\n` +
      `content-length: ${announced}\r\n\r\n`,
  )
  socket.write(sent)
  return { socket, answer }
}

async function inFlightBytes({ server, rootToken }: LimitedServer): Promise<number> {
  const { text } = await server.get('/metrics', { authorization: `Bearer ${rootToken}` })
  return Number(/^goethe_in_flight_bytes (\d+)$/m.exec(text)?.[1])
}

onEachStore(({ startLimitedServer }) => {
  describe('a body that was announced and does not arrive', () => {
    test('does not keep others from appending', async () => {
      const limited = await startLimitedServer({ flags: { limitsInFlightBytes: '80MiB' } })
      await using server = limited.server
      const announced = 40 * mebibyte
      const begun = await Promise.all(
        [1, 2, 3].map(() => {
          const path = '/v1/topics/orders-1/events'
          return begin(limited, limited.token, path, { announced, sent: Buffer.from('x') })
        }),
      )
      await expect.poll(() => inFlightBytes(limited)).toBe(3)
      const headers = { authorization: `Bearer ${limited.rootToken}` }
      const answer = await server.send('POST', '/v1/topics/orders/events', 'an order', headers)
      expect(answer.status).toBe(200)
      for (const { socket } of begun) socket.destroy()
      await expect.poll(() => inFlightBytes(limited)).toBe(0)
    })

    test('is refused once it has stalled for the time that a quiet connection may have', async () => {
      const clock = manualClock(new Date())
      const limited = await startLimitedServer({ clock })
      await using _ = limited.server
      const path = '/v1/topics/orders-1/events'
      const sent = Buffer.alloc(1000)
      const { answer } = await begin(limited, limited.token, path, { announced: 2000, sent })
      await expect.poll(() => inFlightBytes(limited)).toBe(1000)
      // Bytes that have arrived since the last check extend the time once.
      clock.advance(40_000)
      clock.advance(40_000)
      expect(await answer).toMatch(/^HTTP\/1\.1 429 [^]*The server received no more of the request/)
      await expect.poll(() => inFlightBytes(limited)).toBe(0)
    })
  })

  test.each(['/v1/topics/secret/events', '/v1/topics/nowhere/events'])(
    'a caller without the right to append is refused at %s before the body arrives',
    async (path) => {
      const limited = await startLimitedServer()
      await using _ = limited.server
      const sent = new Uint8Array(0)
      const { answer, socket } = await begin(limited, limited.token, path, { announced: 10, sent })
      expect(await answer).toMatch(/^HTTP\/1\.1 403 /)
      socket.destroy()
    },
  )

  test('a body without events can have at most 64 KiB', async () => {
    const limited = await startLimitedServer()
    await using server = limited.server
    const headers = { authorization: `Bearer ${limited.token}`, 'content-type': 'application/json' }
    const path = '/v1/topics/orders-1/cursors/c/begin'
    const answer = await server.send('POST', path, ' '.repeat(64 * 1024 + 1), headers)
    expect(answer).toMatchObject({ status: 413, json: { code: 'GOETHE_EVENT_TOO_LARGE' } })
    expect((await server.send('POST', path, '{}'.padEnd(64 * 1024), headers)).status).toBe(200)
  })
})
