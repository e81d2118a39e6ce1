/** A `Request` of the Fetch API, as Hono, Next.js, SvelteKit and Bun pass it. */
import { ArgumentError } from '@goethe/core'
import type { Exchange, ExchangeContext } from './exchange.js'
import { RelayedRequest, type RequestBody } from './relayed-request.js'
import { RelayedResponse } from './relayed-response.js'

interface FetchExchange extends Exchange {
  /** The path with its query. */
  readonly url: string
  readonly answer: Promise<Response>
}

export function fetchExchange(given: Request, context: ExchangeContext): FetchExchange {
  // Frameworks have their own classes, so `instanceof` would not do.
  if (typeof given?.url !== 'string' || typeof given.headers?.get !== 'function') {
    throw new ArgumentError(
      'handler.fetch() needs a Request of the Fetch API, such as c.req.raw in Hono. ' +
        'For a request of Node.js, call handler(request, response)',
    )
  }
  const { method } = given
  const { protocol, host, pathname, search } = new URL(given.url)
  const url = pathname + search
  const isEncrypted = protocol === 'https:'
  const response = new RelayedResponse(method, context)
  const leave = (): void => response.leave()
  if (given.signal.aborted) leave()
  given.signal.addEventListener('abort', leave)
  // This also keeps the request alive. In Node.js, the signal of a collected request never fires.
  response.once('close', () => given.signal.removeEventListener('abort', leave))
  // HTTP/2 forbids the header `connection`, and a `Request` does not tell its version.
  const mayBeHttp2 = isEncrypted && !given.headers.has('connection')
  return {
    url,
    response,
    async open() {
      const headers: Record<string, string> = { host }
      given.headers.forEach((value, name) => (headers[name] = value))
      // Compression is the framework's job. Next.js garbles a body that is already compressed.
      delete headers['accept-encoding']
      const parts = { method, url, headers, isEncrypted, body: bodyOf(given) }
      // Over HTTP/2, no header announces a body without a length, so only a type shows that none was dropped.
      const mayLackBody =
        mayBeHttp2 &&
        parts.body === 'none' &&
        !('content-type' in headers || 'content-length' in headers)
      return { request: await RelayedRequest.open({ mayLackBody, ...parts }, response) }
    },
    answer: response.answer.then(({ status, headers, body }) => {
      if (mayBeHttp2) delete headers['connection']
      return new Response(body, { status, headers })
    }),
  }
}

function bodyOf(request: Request): RequestBody {
  if (request.method === 'GET' || request.method === 'HEAD') return 'none'
  if (request.bodyUsed || request.body?.locked) return 'taken'
  const reader = request.body?.getReader()
  if (reader !== undefined) return () => reader.read()
  // A framework may drop a body that the caller has sent. SvelteKit does that if the body has no type.
  const { headers } = request
  return headers.has('transfer-encoding') || Number(headers.get('content-length')) > 0
    ? 'taken'
    : 'none'
}
