// One client for HTTP/1.1 and HTTP/2. Unlike `fetch`, it adds no header, and can leave in the middle of a body.
import { type IncomingHttpHeaders, type OutgoingHttpHeaders, Agent, request } from 'node:http'
import { connect } from 'node:http2'
import type { Readable, Writable } from 'node:stream'
import { buffer } from 'node:stream/consumers'

interface Options {
  method?: string
  headers?: OutgoingHttpHeaders
}

interface Answer {
  status: number | undefined
  headers: IncomingHttpHeaders
  body: Readable
}

/** An administrator of a log that is mounted at /admin/log. */
export class HostClient {
  readonly origin: string
  #agent = new Agent({ keepAlive: true })
  #session

  constructor(origin: string, isHttp2 = false) {
    this.origin = origin
    this.#session = isHttp2 ? connect(origin).on('error', () => undefined) : undefined
  }

  /** Begins a request, whose body the caller must end. */
  begin(path: string, { method = 'GET', headers: given }: Options = {}) {
    const headers = { cookie: 'session=admin', ...given }
    const whole = `/admin/log${path}`
    const stream = this.#session?.request({ ':method': method, ':path': whole, ...headers })
    const upload: Writable =
      stream ?? request(this.origin + whole, { method, headers, agent: this.#agent })
    const answer = new Promise<Answer>((resolve, reject) => {
      upload.on('error', reject).once('close', () => reject(new Error('The host gave no answer')))
      upload.once('response', (head) => {
        if (stream) resolve({ status: head[':status'], headers: head, body: stream })
        else resolve({ status: head.statusCode, headers: head.headers, body: head })
      })
    })
    answer.catch(() => undefined)
    return { upload, answer, leave: () => void upload.destroy(new Error('The caller leaves')) }
  }

  /** Sends a body without a length, unless the headers name one. */
  async ask(path: string, options: Options & { body?: string | Uint8Array } = {}) {
    const { upload, answer } = this.begin(path, options)
    if (options.body !== undefined) upload.write(options.body)
    upload.end()
    const { status, headers, body } = await answer
    return { status, headers, text: String(await buffer(body)) }
  }

  async follow(topic: string, accept = 'text/event-stream') {
    const path = `/v1/topics/${topic}/events?follow=true`
    const { upload, answer, leave } = this.begin(path, {
      headers: { accept, 'accept-encoding': 'gzip' },
    })
    upload.end()
    return { leave, ...(await answer) }
  }

  close() {
    this.#agent.destroy()
    this.#session?.destroy()
  }
}
