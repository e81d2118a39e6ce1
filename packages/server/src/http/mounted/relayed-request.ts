/**
 * Presents a request of HTTP/2 or the Fetch API to the routes as one of `node:http`. The *host* is the application's
 * server or framework, which has received the request.
 */
import type { IncomingHttpHeaders } from 'node:http'
import { Readable } from 'node:stream'
import { GoetheError } from '@goethe/core'
import { problemOf } from '../call/problem.js'
import type { RelayedResponse } from './relayed-response.js'

type NextChunk = () => Promise<{ value?: Uint8Array | undefined }>

/** 'taken' if the application or its framework has read the body. */
export type RequestBody = NextChunk | 'none' | 'taken'

interface RequestParts {
  readonly method: string
  readonly url: string
  readonly headers: IncomingHttpHeaders
  readonly isEncrypted: boolean
  readonly body: RequestBody
  /** True if the host may have dropped a body without a trace. */
  readonly mayLackBody?: boolean
}

/** The part of `IncomingMessage` that Fastify and the routes use. */
export class RelayedRequest extends Readable {
  readonly method: string
  readonly headers: IncomingHttpHeaders
  readonly rawHeaders: string[]
  readonly socket: { readonly encrypted: boolean }
  readonly mayLackBody: boolean
  url: string
  complete = false
  aborted = false
  readonly #next: NextChunk | undefined

  /** Waits for the first bytes of a body without a length, because the routes tell by the headers whether there is one. */
  static async open(parts: RequestParts, response: RelayedResponse): Promise<RelayedRequest> {
    const request = new RelayedRequest(parts)
    response.once('close', () => (response.writableFinished ? request.destroy() : request.#abort()))
    request.on('error', (error) => endAfter(error, response))
    const { headers } = request
    delete headers['transfer-encoding']
    if (typeof parts.body === 'string') await request.#pull()
    // `restoreBodies` recognizes a request that somebody else reads.
    if (parts.body === 'taken') request.resume()
    if (parts.body === 'none' || headers['content-length'] !== undefined) return request
    if (!request.complete) await response.waitForCaller(request.#pull())
    if (parts.body === 'taken' || !request.complete) headers['transfer-encoding'] = 'chunked'
    return request
  }

  private constructor({
    method,
    url,
    headers,
    isEncrypted,
    body,
    mayLackBody = false,
  }: RequestParts) {
    super()
    this.method = method
    this.url = url
    this.mayLackBody = mayLackBody
    this.headers = { ...headers }
    this.rawHeaders = Object.entries(headers).flatMap(([name, value]) => [name, String(value)])
    this.socket = { encrypted: isEncrypted }
    this.#next = typeof body === 'string' ? undefined : body
  }

  override _read(): void {
    void this.#pull()
  }

  /** Passes on the next bytes, or the end. */
  async #pull(): Promise<void> {
    let chunk: Awaited<ReturnType<NextChunk>> | undefined
    try {
      do chunk = await this.#next?.()
      while (chunk?.value?.length === 0)
    } catch (cause) {
      return this.#abort(cause)
    }
    if (this.destroyed) return
    this.complete = chunk?.value === undefined
    this.push(chunk?.value ?? null)
  }

  #abort(cause?: unknown): void {
    this.aborted = true
    this.destroy(
      new GoetheError('GOETHE_ABORTED', 'The request ended before it was complete', { cause }),
    )
  }
}

/** A body fails if it exceeds the host's own limit, or if its caller leaves. A host may report that before it fires its signal. */
function endAfter({ cause }: Error, response: RelayedResponse): void {
  if ((cause as { status?: unknown } | undefined)?.status !== 413) return response.leave()
  const message =
    "The body exceeds the maximum size of the application's framework; send less at once, or raise that maximum"
  const { status, headers, body } = problemOf(new GoetheError('GOETHE_EVENT_TOO_LARGE', message))
  response.leave({ status, headers, body: Buffer.from(`${body}\n`) })
}
