/**
 * Lets the routes write a response as they do with `node:http`, and hands it over as a status, headers and a body. The
 * *host*, which is the application's server for HTTP/2 or the Fetch API, then sends it.
 */
import type { OutgoingHttpHeader, OutgoingHttpHeaders } from 'node:http'
import { Writable } from 'node:stream'
import { type Clock, GoetheError } from '@goethe/core'

export interface Answer {
  readonly status: number
  readonly headers: Record<string, string>
  readonly body: ReadableStream<Uint8Array> | Uint8Array<ArrayBuffer> | null
}

/** The routes stop writing while the host has not taken this many bytes. */
const aheadBytesMax = 64 * 1024

/** The part of `ServerResponse` that Fastify and the routes use. It turns their calls into an `Answer`. */
export class RelayedResponse extends Writable {
  /** Resolves with the first bytes, and never rejects. */
  readonly answer: Promise<Answer>
  statusCode = 200
  headersSent = false
  readonly #headers = new Map<string, string>()
  readonly #isHead: boolean
  readonly #startTimeout: () => () => void
  #resolve!: (answer: Answer) => void
  /** Set while the body is a stream that takes more bytes. */
  #body: ReadableStreamDefaultController<Uint8Array> | undefined
  #onPull: (() => void) | undefined
  #cancelTimeout: (() => void) | undefined
  #hasLeft = false

  constructor(method: string, { clock, silenceMs }: { clock: Clock; silenceMs: number }) {
    super()
    this.#isHead = method === 'HEAD'
    this.#startTimeout = () => clock.setTimer(() => this.destroy(), silenceMs)
    this.answer = new Promise((resolve) => (this.#resolve = resolve))
  }

  /**
   * Says that the caller has gone, which is no error. Pass `answer` if only the request's body has failed, and the
   * caller still waits for a response.
   */
  leave(answer?: Answer): void {
    if (answer !== undefined) this.#resolve(answer)
    this.#hasLeft = true
    this.destroy()
  }

  /** Cuts the response off if the caller takes too long. */
  async waitForCaller(progress: Promise<void>): Promise<void> {
    this.#cancelTimeout = this.#startTimeout()
    await progress
    this.#cancelTimeout()
  }

  setHeader(name: string, value: OutgoingHttpHeader): this {
    this.#headers.set(name.toLowerCase(), String(value))
    return this
  }

  getHeader(name: string): string | undefined {
    return this.#headers.get(name.toLowerCase())
  }

  getHeaders(): Record<string, string> {
    return Object.fromEntries(this.#headers)
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase())
  }

  removeHeader(name: string): void {
    this.#headers.delete(name.toLowerCase())
  }

  writeHead(status: number, headers: OutgoingHttpHeaders = {}): this {
    this.statusCode = status
    for (const [name, value] of Object.entries(headers))
      if (value !== undefined) this.setHeader(name, value)
    return this
  }

  /** A body that comes in one piece needs no stream, so its request ends even if nobody reads it. */
  override end(chunk?: unknown): this {
    if (this.headersSent) return super.end(chunk)
    const hasBody = chunk && !this.#isHead && ![204, 304].includes(this.statusCode)
    this.#send(hasBody ? Buffer.from(chunk as string | Uint8Array) : null)
    return super.end()
  }

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    // A live feed of JSON lines writes no bytes to flush its headers. Some hosts wait for a byte, so they get a heartbeat.
    const isFlush = chunk.length === 0 && this.getHeader('content-type')?.includes('ndjson')
    if (!this.headersSent) this.#send(this.#isHead ? null : this.#openBody())
    this.#body?.enqueue(isFlush ? Buffer.from('\n') : chunk)
    if (this.#body === undefined || this.#body.desiredSize! > 0) return done()
    void this.waitForCaller(new Promise((resolve) => (this.#onPull = resolve))).then(done)
  }

  override _destroy(_error: Error | null, done: () => void): void {
    this.#cancelTimeout?.()
    // As with proxies, 499 means that the caller has gone, and 504 that it was cut off. Clients take 504 for an unknown
    // outcome.
    if (!this.headersSent)
      this.#resolve({ status: this.#hasLeft ? 499 : 504, headers: {}, body: null })
    // Hosts log the error of a body, so there is none for a caller that has gone. Any other caller needs it, or would
    // take a part of the body for the whole.
    if (this.writableFinished || this.#hasLeft) this.#body?.close()
    else this.#body?.error(cutOffError())
    done()
  }

  #send(body: Answer['body']): void {
    this.headersSent = true
    this.#resolve({ status: this.statusCode, headers: this.getHeaders(), body })
  }

  #openBody(): ReadableStream<Uint8Array> {
    return new ReadableStream<Uint8Array>(
      {
        start: (controller) => void (this.#body = controller),
        pull: () => this.#onPull?.(),
        cancel: () => {
          this.#body = undefined
          this.leave()
        },
      },
      { highWaterMark: aheadBytesMax, size: (chunk) => chunk.length },
    )
  }
}

export function cutOffError(): GoetheError {
  return new GoetheError(
    'GOETHE_CANCELLED',
    "The log's handler has cut off a response: its caller stopped reading, its read failed, or the handler closed",
  )
}
