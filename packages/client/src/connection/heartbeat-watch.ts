/**
 * Leaves a server whose heartbeats have stopped. A gateway answers the pings of HTTP/2 itself, so it hides a frozen
 * server from keepalive. One watch serves the successive streams of a reader or a consumer.
 */
import type { Client as GrpcClient, ClientReadableStream, Metadata } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { heartbeatsHeader } from '@goethe/protocol'
import type { Connection } from './connection.js'
import { defaultPingTimeoutMs } from '../options.js'

/** The watch counts intervals and not time, so that a stall of this process counts once. */
const silentIntervalsMax = 3

/** The slowest link on which an announced message arrives in time. */
const bytesPerMsMin = 4

/** The interval until a server has announced one. */
const firstIntervalMs = 2000

/** The heartbeats may only wait behind a large answer. So other calls get at least as long as keepalive gives them. */
const graceMs = 7000

export class HeartbeatWatch {
  readonly #connection: Connection
  /** What the last server has announced; 0 if it sends no heartbeats. */
  #intervalMs: number

  constructor(connection: Connection) {
    this.#connection = connection
    this.#intervalMs = connection.options.local === undefined ? firstIntervalMs : 0
  }

  /** Adds the request for heartbeats. A local server is behind no gateway. */
  ask(metadata: Metadata): void {
    if (this.#connection.options.local === undefined) metadata.set(heartbeatsHeader, '1')
  }

  /** Watches a stream until it ends. Its reader must already listen to it. */
  watch(call: ClientReadableStream<unknown>, client: GrpcClient): void {
    const { clock, pingTimeoutMs } = this.#connection.options
    // Heartbeats wait behind the bytes of other calls, as pings do, so they get the same extra time.
    const extraMs = Math.max(0, pingTimeoutMs - defaultPingTimeoutMs)
    let hasBegun = false
    let nextBytes = 0
    let silent = 0
    let stopTimer: (() => void) | undefined
    const wait = (): void => {
      stopTimer?.()
      if (this.#intervalMs > 0) stopTimer = clock.setTimer(check, this.#intervalMs, 'background')
    }
    const check = (): void => {
      if (call.readableLength > 0) silent = 0
      if (silent++ < silentIntervalsMax + (extraMs + nextBytes / bytesPerMsMin) / this.#intervalMs)
        return wait()
      // A stream that has not begun may only be queued behind the connection's limit of concurrent calls, so the other
      // calls go on.
      if (hasBegun) this.#connection.abandon(client, silenceError(), graceMs)
      call.cancel()
    }
    call.on('data', (message: { nextBytes?: number }) => {
      silent = 0
      nextBytes = message.nextBytes ?? 0
    })
    call.once('metadata', (headers: Metadata) => {
      if (!isOfServer(headers)) return
      silent = 0
      hasBegun = true
      this.#intervalMs = Number(headers.get(heartbeatsHeader)[0] ?? 0)
      wait()
    })
    call.once('status', () => stopTimer?.())
    wait()
  }
}

function silenceError(): GoetheError {
  return new GoetheError('GOETHE_UNAVAILABLE', 'The server has stopped sending heartbeats')
}

/** The error page of a gateway has headers too. */
export function isOfServer(headers: Metadata): boolean {
  return String(headers.get('content-type')).startsWith('application/grpc')
}
