// One client for HTTP/1.1 and HTTP/2. Unlike `fetch`, it adds no header, and can leave in the middle of a body.
import { Agent, request } from 'node:http'
import { connect } from 'node:http2'
import { buffer } from 'node:stream/consumers'

/**
 * @typedef {{ method?: string, headers?: import('node:http').OutgoingHttpHeaders }} Options
 * @typedef {object} Answer
 * @property {number | undefined} status
 * @property {import('node:http').IncomingHttpHeaders} headers
 * @property {import('node:stream').Readable} body
 */

/** An administrator of a log that is mounted at /admin/log. */
export class HostClient {
  #agent = new Agent({ keepAlive: true })
  #session

  /** @param {string} origin */
  constructor(origin, isHttp2 = false) {
    this.origin = origin
    this.#session = isHttp2 ? connect(origin).on('error', () => undefined) : undefined
  }

  /**
   * Begins a request, whose body the caller must end.
   *
   * @param {string} path
   * @param {Options} [options]
   */
  begin(path, { method = 'GET', headers: given } = {}) {
    const headers = { cookie: 'session=admin', ...given }
    const whole = `/admin/log${path}`
    const stream = this.#session?.request({ ':method': method, ':path': whole, ...headers })
    /** @type {import('node:stream').Writable} */
    const upload = stream ?? request(this.origin + whole, { method, headers, agent: this.#agent })
    /** @type {Promise<Answer>} */
    const answer = new Promise((resolve, reject) => {
      upload.on('error', reject).once('close', () => reject(new Error('The host gave no answer')))
      upload.once('response', (head) => {
        if (stream) resolve({ status: head[':status'], headers: head, body: stream })
        else resolve({ status: head.statusCode, headers: head.headers, body: head })
      })
    })
    answer.catch(() => undefined)
    return { upload, answer, leave: () => void upload.destroy(new Error('The caller leaves')) }
  }

  /**
   * Sends a body without a length, unless the headers name one.
   *
   * @param {string} path
   * @param {Options & { body?: string | Uint8Array }} [options]
   */
  async ask(path, options = {}) {
    const { upload, answer } = this.begin(path, options)
    if (options.body !== undefined) upload.write(options.body)
    upload.end()
    const { status, headers, body } = await answer
    return { status, headers, text: String(await buffer(body)) }
  }

  /** @param {string} topic */
  async follow(topic, accept = 'text/event-stream') {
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
