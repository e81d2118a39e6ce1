import { once } from 'node:events'
import type { Writable } from 'node:stream'
import picocolors from 'picocolors'
import { jsonLine } from './json-line.js'

/** Functions that colour text, or leave it unchanged if the stream has no colours. */
export type Colors = ReturnType<typeof picocolors.createColors>

/** A stream that may be a terminal. */
export type OutputStream = Writable & { isTTY?: boolean; columns?: number }

/**
 * Writes to standard output or standard error. Waits while the reader is slow. If the reader exits,
 * as `head` does in `| head`, calls `onClosed`: this is no error, only a reason to stop.
 */
export class Output {
  readonly isTerminal: boolean
  readonly colors: Colors
  /** For libraries that draw on the terminal themselves. */
  readonly stream: OutputStream
  #closed = false

  constructor(
    stream: OutputStream,
    environment: Readonly<Record<string, string | undefined>>,
    onClosed: () => void = () => undefined,
  ) {
    this.stream = stream
    this.isTerminal = stream.isTTY === true
    const plain = (environment['NO_COLOR'] ?? '') !== '' || environment['TERM'] === 'dumb'
    this.colors = picocolors.createColors(this.isTerminal && !plain)
    stream.on('error', (error: NodeJS.ErrnoException) => {
      // Windows may report a closed pipe as EOF, and macOS as ENOTCONN.
      if (!['EPIPE', 'EOF', 'ENOTCONN'].includes(error.code ?? '')) throw error
      this.#closed = true
      onClosed()
    })
  }

  /** True if the reader has exited. */
  get closed(): boolean {
    return this.#closed
  }

  /** The width of the terminal in columns, or 100 without a terminal. */
  get width(): number {
    return this.stream.columns ?? 100
  }

  /** Resolves when the stream can take more. */
  async write(chunk: string | Uint8Array): Promise<void> {
    if (this.#closed) return
    if (this.stream.write(chunk)) return
    // `once` rejects if the stream fails. The listener above has already handled that error.
    await once(this.stream, 'drain').catch(() => undefined)
  }

  /**
   * Resolves with true once the operating system has accepted the text, or with false if the reader
   * has exited.
   */
  deliver(chunk: string | Uint8Array): Promise<boolean> {
    if (this.#closed) return Promise.resolve(false)
    return new Promise((resolve) => {
      this.stream.write(chunk, (error) => {
        resolve(error === null || error === undefined)
      })
    })
  }

  line(text: string): Promise<void> {
    return this.write(`${text}\n`)
  }

  async lines(lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.write(`${lines.join('\n')}\n`)
  }

  json(value: unknown): Promise<void> {
    return this.write(jsonLine(value))
  }
}
