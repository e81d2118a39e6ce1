/** A request of a server of Node.js, also inside the objects of Express, Fastify or Koa. */
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { ArgumentError } from '@goethe/core'
import type { Exchange, ExchangeContext } from './exchange.js'
import { http2Exchange } from './http2-exchange.js'

type RawRequest = IncomingMessage | Http2ServerRequest
type RawResponse = ServerResponse | Http2ServerResponse

/** A request of Node.js or Express, one of Fastify, or one of Koa. */
export type AnyRequest = RawRequest | { readonly raw: RawRequest } | { readonly req: RawRequest }
export type AnyResponse = RawResponse | Reply

/** A reply of Fastify. */
export interface Reply {
  readonly raw: RawResponse
  hijack(): unknown
  getHeaders(): Record<string, OutgoingHttpHeader | undefined>
}

/** @internal */
export function nodeExchange(
  given: AnyRequest,
  reply: AnyResponse,
  context: ExchangeContext,
): Exchange {
  const raw = rawOf(given)
  const response = 'hijack' in reply ? takeOver(reply) : reply
  const parsedBody = (): unknown => Reflect.get(given, 'rawBody') ?? Reflect.get(given, 'body')
  if (raw.httpVersionMajor === 2 && 'stream' in raw)
    return http2Exchange(raw, response as Http2ServerResponse, parsedBody, context)
  // Unless the application has a timeout, a client that stops reading would keep its stream forever.
  if (!raw.socket.timeout) raw.socket.setTimeout?.(context.silenceMs)
  return {
    response: response as ServerResponse,
    open: async () => ({ request: raw as IncomingMessage, body: parsedBody() }),
  }
}

/** @internal */
export function urlsOf(given: AnyRequest): { url: string | undefined; originalUrl?: string } {
  const raw = rawOf(given)
  const originalUrl = Reflect.get(raw, 'originalUrl') ?? Reflect.get(given, 'originalUrl')
  return { url: raw.url, originalUrl }
}

function rawOf(given: AnyRequest): RawRequest {
  const { raw, req } = Object(given) as { raw?: unknown; req?: unknown }
  const found = [given, raw, req].find((one) => 'httpVersion' in Object(one))
  if (found !== undefined) return found as RawRequest
  throw new ArgumentError(
    'handler(request, response) needs a request of Node.js, Express, Fastify or Koa. ' +
      'For a Request of the Fetch API, return handler.fetch(request)',
  )
}

/** Keeps the headers that the application's hooks have set so far. */
function takeOver(reply: Reply): RawResponse {
  for (const [name, value] of Object.entries(reply.getHeaders()))
    if (value !== undefined) reply.raw.setHeader(name, value)
  // Until here, Fastify answers the error of an invalid header.
  reply.hijack()
  return reply.raw
}
