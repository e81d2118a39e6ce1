/** A socket that carries frames, and that closes when the other end is silent for too long. */
import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import type { Clock } from '@goethe/core'
import { FrameError, type FrameKind, FrameReader, encodeFrame } from './frame.js'
import { releaseBytes } from './released-bytes.js'

export interface FrameConnectionOptions {
  readonly clock: Clock
  /** Interval of keepalive frames, in milliseconds. */
  readonly keepaliveMs: number
  /** Maximum silence of the other end before the connection counts as lost, in milliseconds. */
  readonly silenceMs: number
  /**
   * Bytes that may wait to be sent before `send` refuses a frame. A single frame may exceed this.
   */
  readonly queueBytesMax: number
}

interface FrameConnectionHandler {
  /** Called for each frame except keepalives. A thrown FrameError closes the connection. */
  onFrame(kind: FrameKind, body: Buffer): void
  /** Called several times a second while more bytes of a large frame arrive. */
  onReceiving?: () => void
  /** Called once when the connection ends, but never during a call of `send`. */
  onEnd(error: Error): void
}

/** Maximum body of a frame before the handshake is done. */
const handshakeBytesMax = 4096

/** Interval at which an incomplete frame is checked for progress. */
const receivingMs = 100

export class FrameConnection {
  readonly socket: Socket
  readonly #options: FrameConnectionOptions
  readonly #handler: FrameConnectionHandler
  readonly #reader: FrameReader
  readonly #checksum: boolean
  /** Keepalive intervals since the last bytes arrived. */
  #silentPeriods = 0
  /** While reading is paused, silence of the other end means nothing. */
  #paused = false
  #stopTimer: (() => void) | undefined
  /** Number of frames received. */
  #frames = 0
  #stopReceiving: (() => void) | undefined
  #ended = false

  constructor(socket: Socket, options: FrameConnectionOptions, handler: FrameConnectionHandler) {
    this.socket = socket
    this.#options = options
    this.#handler = handler
    this.#checksum = !(socket instanceof TLSSocket)
    this.#reader = new FrameReader(handshakeBytesMax, this.#checksum, (kind, body) => {
      this.#onFrame(kind, body)
    })
    socket.on('data', (bytes: Buffer) => {
      this.#onData(bytes)
    })
    socket.on('error', (error) => {
      this.end(error)
    })
    socket.on('close', () => {
      this.end(new Error('the other end closed the connection'))
    })
  }

  get ended(): boolean {
    return this.#ended || this.socket.destroyed
  }

  get address(): string {
    return `${this.socket.remoteAddress}:${this.socket.remotePort}`
  }

  /** Bytes that wait to be sent. */
  get queueBytes(): number {
    return this.socket.writableLength
  }

  /** Ends the handshake: allows larger frames from now on, and starts the keepalive. */
  open(bodyBytesMax: number): void {
    this.#reader.bodyBytesMax = bodyBytesMax
    this.#keepAlive()
  }

  /**
   * Returns false if the frame was not accepted, because the connection has ended or too much
   * waits.
   */
  send(kind: FrameKind, parts: readonly Uint8Array[]): boolean {
    if (this.ended) return false
    const { socket } = this
    if (socket.writableLength > this.#options.queueBytesMax) return false
    const buffers = encodeFrame(kind, parts, this.#checksum)
    if (buffers.length === 1) {
      socket.write(buffers[0]!)
      return true
    }
    socket.cork()
    for (const buffer of buffers) socket.write(buffer)
    socket.uncork()
    return true
  }

  pause(): void {
    this.#paused = true
    this.socket.pause()
  }

  resume(): void {
    this.#paused = false
    this.#silentPeriods = 0
    if (!this.#ended) this.socket.resume()
  }

  /** Resolves when at most `aheadBytes` wait to be sent, or when the connection has ended. */
  async drained(aheadBytes: number): Promise<void> {
    const { socket } = this
    if (this.ended || !socket.writableNeedDrain || socket.writableLength <= aheadBytes) return
    await new Promise<void>((resolve) => {
      const done = (): void => {
        socket.off('drain', done)
        socket.off('close', done)
        resolve()
      }
      socket.on('drain', done)
      socket.on('close', done)
    })
  }

  /** Sends the waiting bytes, then closes. Gives the other end `silenceMs` to read them. */
  finish(error: Error): void {
    if (this.#ended) return
    this.#end(error)
    const stopTimer = this.#options.clock.setTimer(
      () => this.socket.destroy(),
      this.#options.silenceMs,
      'background',
    )
    this.socket.once('close', stopTimer)
    this.socket.resume()
    this.socket.end()
  }

  /** Closes at once. Later calls do nothing. */
  end(error: Error): void {
    this.socket.destroy()
    this.#end(error)
  }

  #end(error: Error): void {
    if (this.#ended) return
    this.#ended = true
    this.#reader.stop()
    this.#stopTimer?.()
    this.#stopReceiving?.()
    this.#handler.onEnd(error)
  }

  #onData(bytes: Buffer): void {
    if (this.#ended) return
    this.#silentPeriods = 0
    try {
      // `push` returns true if no frame's body is a view of these bytes, so their memory can be freed at once.
      if (this.#reader.push(bytes)) releaseBytes(bytes)
    } catch (error) {
      if (!(error instanceof FrameError)) throw error
      return this.end(error)
    }
    this.#watchPending()
  }

  /** Checks a little later whether more bytes of an incomplete frame have arrived. */
  #watchPending(): void {
    const { onReceiving } = this.#handler
    const { pendingBytes } = this.#reader
    if (onReceiving === undefined || pendingBytes === 0) return
    if (this.#ended || this.#stopReceiving !== undefined) return
    const frames = this.#frames
    this.#stopReceiving = this.#options.clock.setTimer(
      () => {
        this.#stopReceiving = undefined
        const isSame = frames === this.#frames
        if (isSame && this.#reader.pendingBytes > pendingBytes) onReceiving()
      },
      receivingMs,
      'background',
    )
  }

  #onFrame(kind: FrameKind, body: Buffer): void {
    this.#frames++
    if (kind !== 'alive') this.#handler.onFrame(kind, body)
  }

  #keepAlive(): void {
    const { clock, keepaliveMs, silenceMs } = this.#options
    this.#stopTimer = clock.setTimer(
      () => {
        if (!this.#paused) this.#silentPeriods++
        if (this.#silentPeriods * keepaliveMs >= silenceMs) {
          return this.end(new Error(`the other end sent nothing for ${silenceMs} ms`))
        }
        // Waiting data also shows that this end is alive.
        if (this.socket.writableLength === 0) this.send('alive', [])
        this.#keepAlive()
      },
      keepaliveMs,
      'background',
    )
  }
}
