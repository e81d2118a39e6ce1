/**
 * Watches the HTTP requests of a provider of the AWS SDK. Some providers wait for the body of an answer for ever, and
 * some hide why a request has failed. Not all of them take another HTTP client, so this listens to Node.js itself.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { ClientRequest, IncomingMessage } from 'node:http'

const channel = 'http.client.request.start'

/** For a request and its whole answer. */
const requestMsMax = 15_000

export class ProviderRequests {
  /** True if the last request got no complete answer, or that of a busy server or a gateway. */
  hasMetOutage = false

  async during<Result>(ask: () => Promise<Result>): Promise<Result> {
    const asking = new AsyncLocalStorage<true>()
    const onStart = (message: unknown): void => {
      if (asking.getStore()) this.#watch((message as { request: ClientRequest }).request)
    }
    subscribe(channel, onStart)
    try {
      return await asking.run(true, ask)
    } finally {
      unsubscribe(channel, onStart)
      // While it is enabled, it slows down each promise of the process.
      asking.disable()
    }
  }

  #watch(request: ClientRequest): void {
    this.hasMetOutage = true
    // `Bucket` keeps the process alive while the program waits.
    request.socket?.unref()
    const late = AbortSignal.timeout(requestMsMax)
    const end = (): void => void request.destroy()
    late.addEventListener('abort', end)
    request.once('close', () => late.removeEventListener('abort', end))
    request.prependOnceListener('response', (answer: IncomingMessage) => {
      answer.once('end', () => {
        this.hasMetOutage = isOutage(answer)
      })
    })
  }
}

function isOutage({ statusCode: status = 0, headers }: IncomingMessage): boolean {
  if (status >= 500 || status === 408 || status === 429) return true
  if (Object.keys(headers).some((name) => /^x-amzn?-(request-?id|errortype)$/.test(name)))
    return false
  // A source refuses with one of these. Other failures without a sign of AWS come from a gateway.
  return status >= 300 && ![400, 401, 403].includes(status)
}
