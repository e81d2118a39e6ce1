/**
 * Keeps the connection open while a client still sends a request that the server has refused. Many
 * clients read the answer only after that, and a connection that closes with unread bytes takes the
 * answer with it (RFC 9112, 9.6).
 */
import type { IncomingMessage } from 'node:http'
import { Readable } from 'node:stream'
import { finished } from 'node:stream/promises'
import type { Clock } from '@goethe/core'
import type { FastifyInstance } from 'fastify'
import type { ServerContext } from '../../server-context.js'

/** How long a client can go on sending after it has been refused. */
const unreadMs = 30_000

export function discardUnreadBodies(app: FastifyInstance, { clock }: ServerContext): void {
  app.addHook('onSend', async ({ raw, call }, reply, payload) => {
    const hasBody = 'content-length' in raw.headers || 'transfer-encoding' in raw.headers
    if (raw.complete || !hasBody || typeof payload !== 'string') return payload
    call.release()
    void reply.header('content-length', Buffer.byteLength(payload))
    return Readable.from(answerThenDiscard(payload, raw, clock), { objectMode: false })
  })
}

/** The client has the whole answer at once. The response ends, and the connection may close, later. */
async function* answerThenDiscard(
  answer: string,
  request: IncomingMessage,
  clock: Clock,
): AsyncGenerator<string> {
  yield answer
  request.unpipe()
  request.resume()
  const late = new AbortController()
  const cancel = clock.setTimer(() => {
    late.abort()
  }, unreadMs)
  // Rejects if the client is gone or late, and then there is nothing more to do.
  await finished(request, { signal: late.signal }).catch(() => undefined)
  cancel()
}
