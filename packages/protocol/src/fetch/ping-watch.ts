/**
 * Closes an HTTP/2 connection of Node.js that has died in silence. The requests on it then fail, and can be repeated.
 * The program shares that connection, so it is judged only while one of our requests is open on it.
 */
import { setRealTimer } from './real-timer.js'

/** The parts of a session of `node:http2` that are needed here. */
export interface Session {
  /** True once it takes no new requests. */
  readonly closed: boolean
  readonly destroyed: boolean
  ping(callback: (error: Error | null) => void): unknown
  once(event: 'close', listener: () => void): unknown
}

export interface Stream {
  readonly session: Session
  readonly rstCode: number
  once(event: 'close' | 'response', listener: () => void): unknown
}

export interface Socket {
  readonly bytesRead: number
  readonly bytesWritten: number
  destroy(error: Error): void
}

/** Silence is counted in ticks, so that a blocked or frozen process does not blame the connection. */
const tickMs = 1000

/** Like the gRPC client, this pings after five seconds of silence, and waits five more. */
const ticksUntilPing = 5
const ticksUntilClose = 10

/** A ping waits behind all bytes in flight, whoever has sent them, so it gets the time that they need on a slow link. */
const sentBytesPerTick = 8 * 1024

export class PingWatch {
  readonly #session: Session
  readonly #socket: Socket
  #openRequests = 0
  #isTicking = false
  #bytesRead: number
  /** How many of the socket's written bytes the peer is known to have. */
  #arrivedBytes = 0
  /** The bodies of our requests that have given up since the last arrival. Nobody waits for them any more. */
  #abandonedBytes = 0
  /**
   * The ticks without a byte from the peer. They add up across requests, because each of them may give up earlier than
   * this watch.
   */
  #silentTicks = 0

  constructor(session: Session, socket: Socket) {
    this.#session = session
    this.#socket = socket
    this.#bytesRead = socket.bytesRead
  }

  noteRequest(stream: Stream, bodyBytes: number): void {
    this.#openRequests++
    const bytes = this.#socket.bytesWritten + bodyBytes
    let unansweredBytes = bodyBytes
    stream.once('response', () => {
      unansweredBytes = 0
      this.#noteArrival(bytes)
    })
    stream.once('close', () => {
      this.#openRequests--
      this.#abandonedBytes += unansweredBytes
    })
    if (!this.#isTicking) this.#awaitTick()
  }

  #noteArrival(bytes: number): void {
    // A peer may respond before the whole body has gone out.
    this.#arrivedBytes = Math.max(this.#arrivedBytes, Math.min(bytes, this.#socket.bytesWritten))
    this.#abandonedBytes = 0
  }

  #awaitTick(): void {
    this.#isTicking = true
    setRealTimer(() => this.#tick(), tickMs)
  }

  #tick(): void {
    this.#isTicking = false
    // After the peer's GOAWAY, a connection refuses pings, and gets no more requests.
    if (this.#session.closed || this.#session.destroyed) return
    const { bytesRead, bytesWritten } = this.#socket
    const bytesInFlight = Math.max(0, bytesWritten - this.#arrivedBytes - this.#abandonedBytes)
    const sendingTicks = Math.floor(bytesInFlight / sentBytesPerTick)
    if (this.#openRequests === 0) {
      // If several bodies went out together, their responses confirm the arrival of only one. A ping confirms all.
      if (sendingTicks > 0) this.#ping()
      return
    }
    // Any byte is a sign of life, because the response to the ping may wait behind other responses.
    this.#silentTicks = bytesRead === this.#bytesRead ? this.#silentTicks + 1 : 0
    this.#bytesRead = bytesRead
    if (this.#silentTicks >= ticksUntilClose + sendingTicks) {
      const error = new Error('The connection did not respond to a ping')
      // If only the session were destroyed, `fetch` would still give it the next request.
      return this.#socket.destroy(Object.assign(error, { code: 'ETIMEDOUT' }))
    }
    if (this.#silentTicks === ticksUntilPing) this.#ping()
    this.#awaitTick()
  }

  #ping(): void {
    const { bytesWritten } = this.#socket
    this.#session.ping((error) => {
      if (error === null) this.#noteArrival(bytesWritten)
    })
  }
}
