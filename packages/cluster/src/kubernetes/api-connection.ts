/** Sends requests to one API server, over one shared agent and with the current credentials. */
import { type AbortSignalLike, type Clock, GoetheError } from '@goethe/core'
import type { Agent, Dispatcher } from 'undici'
import type { CallLimits } from '../call-limits.js'
import type { ClusterAccess, Credentials } from './cluster-access.js'
import { CredentialCache } from './credential-cache.js'
import { type ExchangeHandler, exchange } from './exchange.js'

type Undici = Pick<typeof import('undici'), 'Agent'>

interface ApiRequest {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** The path from the root of the API, with its query. */
  path: string
  body?: unknown
}

/** The result of a request: an answer, or the reason why there is none. */
export type ApiResult =
  | { readonly status: number; readonly body: unknown }
  | { readonly status?: undefined; readonly error: GoetheError; readonly wasSent: boolean }

/**
 * Maximum size of an answer, to protect the memory. The objects that Goethe reads are far smaller.
 */
const answerBytesMax = 32 * 1024 * 1024

export class ApiConnection {
  readonly server: string
  readonly clock: Clock
  readonly #access: ClusterAccess
  readonly #credentials: CredentialCache
  readonly #timeoutMs: number
  #agent: { agent: Agent; credentials: Credentials } | undefined

  constructor(access: ClusterAccess, clock: Clock, timeoutMs: number) {
    this.server = access.server
    this.clock = clock
    this.#access = access
    this.#credentials = new CredentialCache(access, clock)
    this.#timeoutMs = timeoutMs
  }

  /**
   * Sends a request. Resolves to the answer, whatever its status, or to the reason why there is
   * none.
   */
  call(request: ApiRequest, limits: CallLimits, signal?: AbortSignalLike): Promise<ApiResult> {
    return new Promise((resolve) => {
      let status = 0
      let size = 0
      const chunks: Buffer[] = []
      const abort = this.open(request, {
        limits,
        timeoutMs: this.#timeoutMs,
        signal,
        onStatus: (answered) => {
          status = answered
        },
        onData: (bytes) => {
          size += bytes.length
          if (size > answerBytesMax) abort(this.#tooLarge())
          else chunks.push(bytes)
        },
        onEnd: () => {
          resolve({ status, body: parsed(Buffer.concat(chunks).toString('utf8')) })
        },
        onFailure: (error, wasSent) => {
          resolve({ error: this.#unavailable(error), wasSent })
        },
      })
    })
  }

  /**
   * Sends a request, and hands out the answer as it arrives. Returns a function that aborts the
   * request.
   */
  open(
    request: ApiRequest,
    handler: ExchangeHandler & {
      limits: CallLimits
      /** Timeout for the whole exchange, in milliseconds. Default: none. */
      timeoutMs?: number | undefined
      signal?: AbortSignalLike | undefined
    },
  ): (reason: Error) => void {
    let ended: Error | undefined
    let abortExchange: ((reason: Error) => void) | undefined
    const abort = (reason: Error): void => {
      if (ended !== undefined) return
      ended = reason
      stopLimit?.()
      if (abortExchange === undefined) handler.onFailure(reason, false)
      else abortExchange(reason)
    }
    const stopLimit: (() => void) | undefined = handler.limits.limit({
      timeoutMs: handler.timeoutMs,
      signal: handler.signal,
      onEnd: (error) => {
        // Wait, because `limit` may call this before it has returned `stopLimit`.
        queueMicrotask(() => {
          abort(error)
        })
      },
    })
    const over: ExchangeHandler = {
      onStatus: (status) => {
        if (status === 401) this.#credentials.expire()
        handler.onStatus(status)
      },
      onData: (bytes) => {
        handler.onData(bytes)
      },
      onEnd: () => {
        ended ??= new Error('It has ended')
        stopLimit()
        handler.onEnd()
      },
      onFailure: (error, wasSent) => {
        ended ??= error
        stopLimit()
        handler.onFailure(error, wasSent)
      },
    }
    // Loads undici only now: it takes a tenth of a second, and most servers do not need it. It is
    // CommonJS, so a bundle gives it only a default export.
    Promise.all([this.#credentials.get(), import('undici')]).then(
      ([credentials, { default: undici }]) => {
        if (ended === undefined) abortExchange = this.#send(undici, request, credentials, over)
      },
      (error: Error) => {
        abort(error)
      },
    )
    return abort
  }

  async close(): Promise<void> {
    this.#credentials.close()
    await this.#agent?.agent.destroy()
  }

  #send(
    undici: Undici,
    { method, path, body }: ApiRequest,
    credentials: Credentials,
    handler: ExchangeHandler,
  ): (reason: Error) => void {
    const url = new URL(this.#access.server)
    const prefix = url.pathname.replace(/\/$/, '')
    const request: Dispatcher.DispatchOptions = {
      origin: url.origin,
      path: prefix + path,
      method,
      headers: {
        accept: 'application/json',
        'user-agent': 'goethe',
        ...(body !== undefined && { 'content-type': 'application/json' }),
        ...(credentials.token !== undefined && { authorization: `Bearer ${credentials.token}` }),
      },
      body: body === undefined ? null : JSON.stringify(body),
    }
    return exchange(this.#agentFor(undici, credentials), request, handler)
  }

  /** A new authority or certificate needs new connections; a new token does not. */
  #agentFor(undici: Undici, credentials: Credentials): Agent {
    const { ca, cert, key } = credentials
    const current = this.#agent
    if (
      current !== undefined &&
      current.credentials.ca === ca &&
      current.credentials.cert === cert &&
      current.credentials.key === key
    ) {
      return current.agent
    }
    // Let running calls finish.
    void current?.agent.close().catch(() => undefined)
    const { serverName, skipVerification } = this.#access
    const agent = new undici.Agent({
      // A late call is aborted, which must close its connection. Over HTTP/2, all calls would stay on a dead one.
      allowH2: false,
      connect: {
        timeout: this.#timeoutMs,
        ...(ca !== undefined && { ca }),
        ...(cert !== undefined && { cert }),
        ...(key !== undefined && { key }),
        ...(serverName !== undefined && { servername: serverName }),
        ...(skipVerification === true && { rejectUnauthorized: false }),
      },
    })
    this.#agent = { agent, credentials }
    return agent
  }

  #unavailable(error: Error): GoetheError {
    if (error instanceof GoetheError) return error
    const { code, message } = error as NodeJS.ErrnoException
    const reason = message === '' ? String(code) : message
    return new GoetheError(
      'GOETHE_UNAVAILABLE',
      `The API server at ${this.server} cannot be reached: ${reason}; check its address and the network`,
      { cause: error },
    )
  }

  #tooLarge(): GoetheError {
    return new GoetheError(
      'GOETHE_UNAVAILABLE',
      `The API server at ${this.server} answered with more than ${answerBytesMax} bytes`,
    )
  }
}

/** Parses an answer. Text that is not JSON comes from a proxy, and is returned as it is. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}
