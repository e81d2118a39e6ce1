/**
 * Cancels a stream whose heartbeats have stopped. A gateway answers the pings of HTTP/2 itself, so it hides a frozen
 * server from keepalive. One watch serves the successive streams of a reader or a consumer.
 */
import type { ClientReadableStream, Metadata } from '@grpc/grpc-js'
import { heartbeatsHeader } from '@goethe/protocol'
import type { CheckedConnectOptions } from '../options.js'

/** The watch counts intervals and not time, so that a stall of this process counts once. */
const silentIntervalsMax = 3

/** The slowest link on which an announced message arrives in time. */
const bytesPerMsMin = 4

export class HeartbeatWatch {
  readonly #options: Pick<CheckedConnectOptions, 'clock' | 'local'>
  /** What the last server has announced; 0 if it sends no heartbeats. */
  #intervalMs = 0

  constructor(options: Pick<CheckedConnectOptions, 'clock' | 'local'>) {
    this.#options = options
  }

  /** Adds the request for heartbeats. A local server is behind no gateway. */
  ask(metadata: Metadata): void {
    if (this.#options.local === undefined) metadata.set(heartbeatsHeader, '1')
  }

  /** Watches a stream until it ends. Its reader must already listen to it. */
  watch(call: ClientReadableStream<unknown>): void {
    let nextBytes = 0
    let silent = 0
    let stopTimer: (() => void) | undefined
    const wait = (): void => {
      stopTimer?.()
      if (this.#intervalMs > 0)
        stopTimer = this.#options.clock.setTimer(check, this.#intervalMs, 'background')
    }
    const check = (): void => {
      if (call.readableLength > 0) silent = 0
      if (silent++ < silentIntervalsMax + nextBytes / bytesPerMsMin / this.#intervalMs) wait()
      else call.cancel()
    }
    call.on('data', (message: { nextBytes?: number }) => {
      silent = 0
      nextBytes = message.nextBytes ?? 0
    })
    call.once('metadata', (headers: Metadata) => {
      if (!isOfServer(headers)) return
      silent = 0
      this.#intervalMs = Number(headers.get(heartbeatsHeader)[0] ?? 0)
      wait()
    })
    call.once('status', () => stopTimer?.())
    wait()
  }
}

/** The error page of a gateway has headers too. */
export function isOfServer(headers: Metadata): boolean {
  return String(headers.get('content-type')).startsWith('application/grpc')
}
