/**
 * Cancels a stream whose heartbeats have stopped. A gateway answers the pings of HTTP/2 itself, so it hides a frozen
 * server from keepalive. One watch serves the successive streams of a reader or a consumer.
 */
import type { ClientReadableStream, Metadata } from '@grpc/grpc-js'
import { heartbeatsHeader } from '@goethe/protocol'
import type { CheckedConnectOptions } from '../options.js'

/** The watch counts intervals and not time, so that a stall of this process counts once. */
const silentIntervalsMax = 3

export class HeartbeatWatch {
  readonly #options: Pick<CheckedConnectOptions, 'clock' | 'local'>
  /** What the last server has announced; 0 if it sends no heartbeats. */
  #intervalMs = 0
  #silentMax = silentIntervalsMax

  constructor(options: Pick<CheckedConnectOptions, 'clock' | 'local'>) {
    this.#options = options
  }

  /** Adds the request for heartbeats. A local server is behind no gateway. */
  ask(metadata: Metadata): void {
    if (this.#options.local === undefined) metadata.set(heartbeatsHeader, '1')
  }

  /** Watches a stream until it ends. Its reader must already listen to it. */
  watch(call: ClientReadableStream<unknown>): void {
    let hasBegun = false
    let silent = 0
    let stopTimer: (() => void) | undefined
    const wait = (): void => {
      stopTimer?.()
      if (this.#intervalMs > 0)
        stopTimer = this.#options.clock.setTimer(check, this.#intervalMs, 'background')
    }
    const check = (): void => {
      if (call.readableLength > 0) silent = 0
      if (silent++ < this.#silentMax) return wait()
      // A large message on a slow link looks like silence too, so it gets more time in the next stream.
      if (hasBegun) this.#silentMax *= 2
      call.cancel()
    }
    call.on('data', () => (silent = 0))
    call.once('metadata', (headers: Metadata) => {
      if (!isOfServer(headers)) return
      hasBegun = true
      silent = 0
      this.#intervalMs = Number(headers.get(heartbeatsHeader)[0] ?? 0)
      wait()
    })
    call.once('status', () => stopTimer?.())
    wait()
  }

  /** Takes back the extra time, because the silence did not come from a slow link. */
  reset(): void {
    this.#silentMax = silentIntervalsMax
  }
}

/** The error page of a gateway has headers too. */
export function isOfServer(headers: Metadata): boolean {
  return String(headers.get('content-type')).startsWith('application/grpc')
}
