import { once } from 'node:events'
import type { Writable } from 'node:stream'
import { Ending } from '../ending.js'
import { type Colors, createColors } from './colors.js'
import { exitCode } from './exit-code.js'
import { jsonLine } from './json-line.js'

/** A stream that may be a terminal. */
export type OutputStream = Writable & { isTTY?: boolean; columns?: number }

interface OutputListeners {
  /** The reader has exited, as `head` does in `| head`. This is no error, only a reason to stop. */
  onClosed?: () => void
  /** The stream has failed, as on a full disk. The listener reports that, and writes reject with the same ending. */
  onFailed?: (ending: Ending) => void
}

/** Writes to standard output or standard error. Waits while the reader is slow. */
export class Output {
  readonly isTerminal: boolean
  readonly colors: Colors
  /** For libraries that draw on the terminal themselves. */
  readonly stream: OutputStream
  #closed = false
  #failure: Ending | undefined

  constructor(
    stream: OutputStream,
    environment: Readonly<Record<string, string | undefined>>,
    { onClosed, onFailed }: OutputListeners = {},
  ) {
    this.stream = stream
    this.isTerminal = stream.isTTY === true
    const plain = (environment['NO_COLOR'] ?? '') !== '' || environment['TERM'] === 'dumb'
    this.colors = createColors(this.isTerminal && !plain)
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (this.#closed) return
      this.#closed = true
      // Windows may report a closed pipe as EOF, and macOS as ENOTCONN.
      if (['EPIPE', 'EOF', 'ENOTCONN'].includes(error.code ?? '')) return onClosed?.()
      this.#failure = new Ending(`The output is incomplete: ${error.message}`, exitCode.failed)
      onFailed?.(this.#failure)
    })
  }

  /** True if the reader has exited or the stream has failed. */
  get closed(): boolean {
    return this.#closed
  }

  /** The width of the terminal in columns, or 100 without a terminal. */
  get width(): number {
    return this.stream.columns ?? 100
  }

  /** Resolves when the stream can take more. */
  async write(chunk: string | Uint8Array): Promise<void> {
    if (!this.#closed && !this.stream.write(chunk)) {
      // `once` rejects if the stream fails. The listener above has already handled that error.
      await once(this.stream, 'drain').catch(() => undefined)
    }
    if (this.#failure !== undefined) throw this.#failure
  }

  /**
   * Resolves with true once the operating system has accepted the text, or with false if the reader
   * has exited or the stream has failed.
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
