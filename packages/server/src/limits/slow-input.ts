/**
 * Times out requests and messages that start to arrive and then stall. Their first bytes occupy
 * memory that others need.
 */
import { type Clock, GoetheError } from '@goethe/core'
import type { Config } from '../config/config.js'

interface SlowInputOptions {
  clock: Clock
  keepalive: Config['keepalive']
  /** Returns true while the server itself has stopped reading. */
  isPaused?(): boolean
  /** Called once, with the error for the sender. */
  onStall(error: GoetheError): void
}

/** Returns the timeout: as long as a quiet connection has to show that it is alive. */
export function stallMsMax({ timeMs, timeoutMs }: Config['keepalive']): number {
  return timeMs + timeoutMs
}

/** Watches one request or message from its first byte to its last. */
export class SlowInput {
  readonly #options: SlowInputOptions
  #hasMoved = false
  #cancel: (() => void) | undefined

  constructor(options: SlowInputOptions) {
    this.#options = options
    this.#wait()
  }

  /** Notes that more bytes have arrived. */
  moved(): void {
    this.#hasMoved = true
  }

  /** Stops watching, because everything has arrived or is no longer needed. */
  end(): void {
    this.#cancel?.()
    this.#cancel = undefined
  }

  /**
   * Sets one timer for many pieces. When it fires, it checks whether any bytes have arrived since
   * it was set.
   */
  #wait(): void {
    const { clock, keepalive, isPaused, onStall } = this.#options
    const delayMs = stallMsMax(keepalive)
    this.#hasMoved = false
    const check = (): void => {
      if (this.#hasMoved || isPaused?.() === true) {
        this.#wait()
        return
      }
      this.#cancel = undefined
      onStall(
        new GoetheError(
          'GOETHE_LIMIT',
          `The server received no more of the request for ${delayMs} ms ` +
            '(keepalive.timeMs and keepalive.timeoutMs); send it again',
          { details: { retryDelayMs: 1000 } },
        ),
      )
    }
    this.#cancel = clock.setTimer(check, delayMs, 'background')
  }
}
