/**
 * A request of `node:http2`. Its objects only look like those of `node:http`: an aborted body ends as if it were
 * complete, an aborted response counts as finished, and the socket belongs to other requests too.
 */
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { ReadableStream } from 'node:stream/web'
import { isBytes } from '@goethe/core/internal/support'
import type { Exchange, ExchangeContext } from './exchange.js'
import { isTaken } from './parsed-bodies.js'
import { RelayedRequest, type RequestBody } from './relayed-request.js'
import { type Answer, RelayedResponse, cutOffError } from './relayed-response.js'

export function http2Exchange(
  given: Http2ServerRequest,
  target: Http2ServerResponse,
  parsedBody: () => unknown,
  context: ExchangeContext,
): Exchange {
  const { stream, method, url, headers } = given
  const { session } = stream
  const response = new RelayedResponse(method, context)
  const leave = (): void => response.leave()
  // Without an error, the stream would end as if it were complete.
  const cutOff = (): void => void stream.destroy(cutOffError())
  if (stream.closed || stream.destroyed) leave()
  stream.setTimeout(context.silenceMs, cutOff)
  stream.once('aborted', leave).once('close', () => {
    leave()
    // This is the `connection: close` of HTTP/2. The other requests of the session still finish.
    if (context.isClosing()) session?.close()
  })
  response.answer.then((answer) => send(answer, target)).catch(cutOff)
  return {
    response,
    async open() {
      // The application has answered while `authorize` was running.
      if (target.headersSent) leave()
      else context.responses.add(stream, cutOff)
      const isEncrypted = session?.encrypted === true
      const parts = { method, url, headers, isEncrypted, body: bodyOf(given) }
      return { request: await RelayedRequest.open(parts, response), body: parsedBody() }
    },
  }
}

function bodyOf(request: Http2ServerRequest): RequestBody {
  if (request.stream.endAfterHeaders) return 'none'
  if (isTaken(request)) return 'taken'
  const chunks = request[Symbol.asyncIterator]()
  return () => chunks.next()
}

async function send({ status, headers, body }: Answer, target: Http2ServerResponse): Promise<void> {
  if (target.headersSent) return
  delete headers['connection']
  target.writeHead(status, headers)
  if (body === null) target.end()
  else if (isBytes(body)) target.end(body)
  else await pipeline(Readable.fromWeb(body as ReadableStream), target)
}
