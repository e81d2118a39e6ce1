/**
 * A handler in the application's HTTP server gets requests of `node:http`, `node:http2` or the Fetch API. An *exchange*
 * adapts one such request and its response for the routes. The routes rely on how `node:http` behaves, above all when a
 * caller leaves. So they get its own objects, or else `RelayedRequest` and `RelayedResponse`, which behave alike.
 * HTTP/2 and the Fetch API both use those.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Clock } from '@goethe/core'
import type { OpenResponses } from './open-responses.js'
import type { RelayedRequest } from './relayed-request.js'
import type { RelayedResponse } from './relayed-response.js'

/** One request of any host, with its response. */
export interface Exchange {
  readonly response: ServerResponse | RelayedResponse
  /** Only an admitted request is opened, because this may begin to read its body. */
  open(): Promise<OpenedRequest>
}

interface OpenedRequest {
  readonly request: IncomingMessage | RelayedRequest
  /** What a body parser of the application has left, if one has run. */
  readonly body?: unknown
}

/** What the exchanges of one handler share. */
export interface ExchangeContext {
  readonly clock: Clock
  /** A caller that neither sends nor reads for this long is cut off. */
  readonly silenceMs: number
  readonly responses: OpenResponses
  isClosing(): boolean
}
