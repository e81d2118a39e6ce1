/** The web client: the methods of `remote-log.ts` over HTTP. */
/* oxlint-disable typescript/no-unsafe-declaration-merging -- The interface adds no member. */
import type { AppendOptions, BasicLogApi, NewEvent, Payload, Receipt } from '@goethe/core'
import { type RemoteLogClass, withRemoteLog } from '../remote-log.js'
import type { WebConsumer } from './consume/web-consumer.js'
import { HttpTransport } from './http-transport.js'
import type { CheckedWebOptions } from './options.js'
import { Requests } from './requests.js'

const WebLog: RemoteLogClass<object, WebConsumer> = /* @__PURE__ */ withRemoteLog(Object)

/**
 * An event log on a server, over its HTTP API: for browsers, Deno, Bun and edge workers. Its methods
 * and argument checks are those of an embedded log. It sends nothing before the first call.
 *
 * Every call ends: with a result, or after `deadlineMs` with GOETHE_UNAVAILABLE or GOETHE_DEADLINE.
 * An append ends with GOETHE_DEADLINE or GOETHE_OUTCOME_UNKNOWN if its events may have been stored.
 * Calls also reject with GOETHE_UNAUTHENTICATED, GOETHE_FORBIDDEN, GOETHE_LIMIT and
 * GOETHE_READ_ONLY.
 */
export class WebClient extends WebLog implements BasicLogApi {
  /** @internal Use `connect`. */
  constructor(urls: readonly string[], options: CheckedWebOptions) {
    super(new HttpTransport(new Requests(urls, options)))
  }
}

// Declares inherited methods again, only to give them their comments.
export interface WebClient extends Pick<BasicLogApi, 'append' | 'close'> {
  /**
   * Appends one event or several; see `EventLogApi`. The client batches appends that are called in the same turn
   * of the event loop, or while a request is in flight. Appends to one topic keep their order. An AbortSignal
   * cancels an append that was not sent yet.
   */
  append(
    topic: string,
    payloads: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt>
  /** Waits for the appends in flight, and ends readers and consumers with GOETHE_CLOSED. Idempotent. */
  close(): Promise<void>
}
