/**
 * Sends HTTP requests, and ends each one that stops moving: at the lookup, the handshake, the upload or the answer.
 *
 * A connect that waits keeps the process alive. So all connects of the process pause together now and then, which lets
 * a finished program end. Such a pause is a *gap*. A request that it interrupts has sent nothing, and begins again.
 */
import http from 'node:http'
import https from 'node:https'
import { type Socket, isIP } from 'node:net'
import { type Clock, systemClock } from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { ConnectGaps } from './connect-gaps.js'

export interface Request {
  readonly method: string
  readonly path: string
  readonly headers: http.OutgoingHttpHeaders
  readonly body: Uint8Array | undefined
  readonly signal?: AbortSignal | undefined
  /** Replaces the usual certificate authorities. */
  readonly ca?: string | undefined
}

export interface Answer {
  readonly status: number
  readonly headers: http.IncomingHttpHeaders
  readonly body: Buffer
}

/** A request fails when it does not move for this long. */
export const silenceMs = 20_000
/** An answer moves when this much more has arrived, so one that drips ends too. */
const answerStepBytes = 4096
const uploadStepBytes = 64 * 1024
/**
 * The system and proxies take megabytes at once, and do not tell when these arrive. So each step of an upload adds
 * the time that it needs at 32 KiB a second.
 */
export const uploadStepMs = 2000

const gapsOfProcess = new ConnectGaps(systemClock())

export class S3Connections {
  readonly #gaps: ConnectGaps
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #plain = new http.Agent({ keepAlive: true })
  readonly #secure = new https.Agent({ keepAlive: true })
  #isClosed = false

  constructor(clock: Clock, gaps = gapsOfProcess) {
    this.#gaps = gaps
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
  }

  /** Rejects with an error of the network. Its `code` is ETIMEDOUT if the request has stopped moving. */
  async send(server: URL, request: Request): Promise<Answer> {
    const deadline = this.#elapsedMs() + silenceMs
    for (;;) {
      if (this.#gaps.gap !== undefined) await this.#gaps.gap
      if (this.#isClosed)
        throw Object.assign(new Error('The log has closed'), { code: 'ECANCELED' })
      const answer = await this.#attempt(server, request, deadline)
      if (answer !== undefined) return answer
    }
  }

  close(): void {
    this.#isClosed = true
    this.#plain.destroy()
    this.#secure.destroy()
  }

  /** Resolves with undefined if a gap has interrupted the connect. */
  #attempt(
    server: URL,
    { body, ...options }: Request,
    deadline: number,
  ): Promise<Answer | undefined> {
    return new Promise((resolve, reject) => {
      const sent =
        server.protocol === 'https:'
          ? https.request(server, { agent: this.#secure, ...options })
          : http.request(server, { agent: this.#plain, ...options })
      let cancel: (() => void) | undefined
      let isAnswered = false
      const fail = (error: Error): void => {
        cancel?.()
        sent.destroy()
        reject(error)
      }
      const watch = (): void => {
        cancel?.()
        const leftMs = deadline - this.#elapsedMs()
        if (leftMs > 0) cancel = this.#clock.setTimer(watch, leftMs, 'background')
        else fail(Object.assign(new Error('The request has stopped'), { code: 'ETIMEDOUT' }))
      }
      const upload = (rest: Uint8Array): void => {
        const step = rest.subarray(0, uploadStepBytes)
        const onTaken = (error?: Error | null): void => {
          if (error || isAnswered) return
          deadline = Math.max(deadline, this.#elapsedMs() + silenceMs)
          deadline += (uploadStepMs * step.length) / uploadStepBytes
          if (step.length < rest.length) upload(rest.subarray(step.length))
        }
        if (step.length < rest.length) sent.write(step, onTaken)
        else sent.end(step, onTaken)
      }
      // `Bucket` keeps the process alive while the program waits.
      sent.on('socket', (socket) => socket.unref())
      sent.on('socket', (socket) => {
        this.#noteConnect(server, socket, () => {
          cancel?.()
          resolve(undefined)
          sent.destroy()
        })
      })
      sent.on('error', fail)
      sent.on('response', (answer) => {
        const status = answer.statusCode!
        // A server that refuses a write may not have read its body, and then drops the connection.
        if (status >= 300 && body !== undefined) sent.shouldKeepAlive = false
        isAnswered = true
        deadline = this.#elapsedMs() + silenceMs
        watch()
        const chunks: Buffer[] = []
        let stepBytes = 0
        answer.on('data', (chunk: Buffer) => {
          chunks.push(chunk)
          stepBytes += chunk.length
          if (stepBytes < answerStepBytes) return
          stepBytes = 0
          deadline = this.#elapsedMs() + silenceMs
        })
        answer.on('error', fail)
        answer.on('end', () => {
          cancel?.()
          if (!sent.writableEnded) sent.destroy()
          resolve({ status, headers: answer.headers, body: Buffer.concat(chunks) })
        })
      })
      watch()
      if (body === undefined) sent.end()
      else upload(body)
    })
  }

  /** A slow lookup must not count: nothing can interrupt it, and the next one would be as slow. */
  #noteConnect({ hostname }: URL, socket: Socket, interrupt: () => void): void {
    if (!socket.connecting) return
    const note = (): void => {
      const forget = this.#gaps.add(interrupt)
      socket.once('connect', forget).once('close', forget)
    }
    if (hostname.startsWith('[') || isIP(hostname) !== 0) note()
    else socket.once('lookup', note)
  }
}
