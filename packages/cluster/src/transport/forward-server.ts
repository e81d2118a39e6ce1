/** Carries out requests of peers, many at a time for each connection. */
import { GoetheError } from '@goethe/core'
import type { AcceptedConnection } from './accepted-connection.js'
import { encodeFetchError } from './fetch-frames.js'
import { decodeNumbered, encodeNumber } from './forward-frames.js'
import { type FrameKind, FrameError } from './frame.js'
import type { PeerLimits } from './peer-settings.js'
import type { ForwardHandler } from './peer-transport.js'

export class ForwardServer {
  readonly #forwardsMax: number
  readonly #running = new Map<AcceptedConnection, Map<number, AbortController>>()
  /** All running handlers, including those whose connection has ended. */
  readonly #tasks = new Set<Promise<void>>()
  handler: ForwardHandler | undefined

  constructor({ forwardsMax }: PeerLimits) {
    this.#forwardsMax = forwardsMax
  }

  onFrame(connection: AcceptedConnection, kind: FrameKind, body: Buffer): void {
    const { number, rest } = decodeNumbered(body)
    const running = this.#runningOf(connection)
    if (kind === 'cancel') return running.get(number)?.abort()
    if (kind !== 'request' || running.has(number)) {
      throw new FrameError(`A frame of kind ${kind} came where a new request is expected`)
    }
    const refusal = this.#refusal()
    if (refusal !== undefined) return this.#fail(connection, number, refusal)
    const stopping = new AbortController()
    running.set(number, stopping)
    const task = this.#answer(connection, number, rest, stopping.signal).finally(() => {
      running.delete(number)
      this.#tasks.delete(task)
    })
    this.#tasks.add(task)
  }

  /** Call this when the connection has ended. */
  onEnd(connection: AcceptedConnection): void {
    for (const stopping of this.#runningOf(connection).values()) stopping.abort()
    this.#running.delete(connection)
  }

  /** Resolves when all handlers have ended. */
  async close(): Promise<void> {
    for (const running of this.#running.values()) {
      for (const stopping of running.values()) stopping.abort()
    }
    await Promise.all(this.#tasks)
  }

  #runningOf(connection: AcceptedConnection): Map<number, AbortController> {
    const known = this.#running.get(connection) ?? new Map<number, AbortController>()
    this.#running.set(connection, known)
    return known
  }

  #refusal(): GoetheError | undefined {
    if (this.handler === undefined) {
      return new GoetheError('GOETHE_UNAVAILABLE', 'It takes no requests yet; try again later')
    }
    if (this.#tasks.size < this.#forwardsMax) return undefined
    return new GoetheError(
      'GOETHE_LIMIT',
      `It is already handling ${this.#forwardsMax} forwarded requests; try again later`,
    )
  }

  async #answer(
    connection: AcceptedConnection,
    number: number,
    request: Uint8Array,
    signal: AbortSignal,
  ): Promise<void> {
    try {
      const answer = await this.handler!(connection.peer!, request, signal)
      this.#send(connection, 'answer', number, answer)
    } catch (error) {
      this.#fail(connection, number, error)
    }
  }

  #fail(connection: AcceptedConnection, number: number, error: unknown): void {
    this.#send(connection, 'error', number, encodeFetchError(error))
  }

  /**
   * Sends an answer. If that fails, it closes the connection, because the peer would otherwise wait
   * for the answer forever.
   */
  #send(
    connection: AcceptedConnection,
    kind: 'answer' | 'error',
    number: number,
    bytes: Uint8Array,
  ): void {
    if (connection.send(kind, [encodeNumber(number), bytes])) return
    connection.end(new Error('the other end does not read its answers'))
  }
}
