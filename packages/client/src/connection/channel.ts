/** One grpc-js connection to one address. A lost connection is not used again. */
import { isIP } from 'node:net'
import { checkServerIdentity } from 'node:tls'
import { MessageChannel } from 'node:worker_threads'
import {
  type ChannelCredentials,
  type ChannelOptions,
  Client as GrpcClient,
  connectivityState,
  credentials,
} from '@grpc/grpc-js'
import { ConnectFailure } from './connect-failure.js'
import { checkHttp2Timers, loadHttp2 } from './http2-timers.js'
import { isThisMachine } from './local-address.js'
import { ProcessHold } from './process-hold.js'
import { readingAhead } from './read-ahead.js'
import type { CheckedConnectOptions, TlsOptions } from '../options.js'

// grpc-js loads later, and a server in this process may use it first.
loadHttp2()

/** How many bytes the server can send before the client has read them. */
const windowBytes = 4 * 1024 * 1024

/**
 * All that the server can send unasked: the window, and the headers of frames and calls, which the window does not
 * count.
 */
const readAheadBytes = 4 * windowBytes

/** With `options.local`, the address is the path of a socket. */
export function grpcClient(address: string, options: CheckedConnectOptions): GrpcClient {
  const { tls, messageBytesMax, local } = options
  const ip = tls?.serverName === undefined ? ipOf(address) : undefined
  const serverName = ip === undefined ? tls?.serverName : nameOfIp
  const channelOptions: ChannelOptions = {
    'grpc.max_receive_message_length': messageBytesMax,
    'grpc.max_send_message_length': -1,
    'grpc.dns_min_time_between_resolutions_ms': 1000,
    // Applies while calls are pending: a machine that failed sends nothing, and another one may
    // take over.
    'grpc.keepalive_time_ms': 5_000,
    'grpc.keepalive_timeout_ms': options.pingTimeoutMs,
    'grpc.enable_retries': 0,
    'grpc.enable_channelz': 0,
    // grpc-js uses `http_proxy` and similar variables even for calls to this machine.
    'grpc.enable_http_proxy': local !== undefined || isThisMachine(hostOf(address)) ? 0 : 1,
    // Each client gets its own connection, so that a slow reader of one client does not block
    // another client.
    'grpc.use_local_subchannel_pool': 1,
    'grpc-node.flow_control_window': windowBytes,
    ...(serverName !== undefined && { 'grpc.ssl_target_name_override': serverName }),
  }
  const target = `${local === undefined ? 'dns' : 'unix'}:${address}`
  // The hold lets the process exit while the connection has only idle streams. It needs the sockets, which grpc-js
  // shows only to the credentials.
  const hold = new ProcessHold()
  const secured = readingAhead(channelCredentials(tls, ip), readAheadBytes, (socket) =>
    hold.watch(socket),
  )
  // This warns if a test had faked the timers before HTTP/2 was loaded.
  void checkHttp2Timers()
  const client = new GrpcClient(target, secured, channelOptions)
  hold.attach(client)
  return client
}

export function isReady(client: GrpcClient): boolean {
  return client.getChannel().getConnectivityState(false) === connectivityState.READY
}

/**
 * Waits for the connection. Resolves with undefined once it is ready, or with the reason as soon as
 * it has failed.
 */
export function connected(
  client: GrpcClient,
  timeoutMs: number,
  { clock, tls }: CheckedConnectOptions,
): Promise<ConnectFailure | undefined> {
  const channel = client.getChannel()
  return new Promise((resolve) => {
    // The port keeps the process alive. A connection without calls does not, and neither does a fake timer.
    const { port1: port } = new MessageChannel()
    port.ref()
    let isOver = false
    const end = (outcome: ConnectFailure | undefined | Promise<ConnectFailure>): void => {
      isOver = true
      stopTimer()
      port.close()
      resolve(outcome)
    }
    const stopTimer = clock.setTimer(() => {
      end(new ConnectFailure(`no connection within ${timeoutMs} ms`))
    }, timeoutMs)
    const check = (): void => {
      if (isOver) return
      // With `true`, grpc-js would connect even after the client was closed, and never disconnect.
      const isClosed = channel.getConnectivityState(false) === connectivityState.SHUTDOWN
      const state = isClosed ? connectivityState.SHUTDOWN : channel.getConnectivityState(true)
      if (state === connectivityState.READY) end(undefined)
      else if (state === connectivityState.SHUTDOWN)
        end(new ConnectFailure('the connection was closed'))
      else if (state === connectivityState.TRANSIENT_FAILURE)
        end(failureOf(client, tls !== undefined))
      else channel.watchConnectivityState(state, Infinity, check)
    }
    check()
  })
}

/** Calls back once when the connection is lost or closed. */
export function onLost(client: GrpcClient, callback: () => void): void {
  client.getChannel().watchConnectivityState(connectivityState.READY, Infinity, () => {
    callback()
  })
}

/**
 * grpc-js reports why it cannot connect only to a call that fails for that reason. This call fails
 * at once.
 */
function failureOf(client: GrpcClient, isEncrypted: boolean): Promise<ConnectFailure> {
  const nothing = Buffer.alloc(0)
  return new Promise((resolve) => {
    client.makeUnaryRequest(
      '/grpc.health.v1.Health/Check',
      () => nothing,
      () => undefined,
      undefined,
      { deadline: Date.now() + 1000 },
      (error) => {
        resolve(
          error === null
            ? new ConnectFailure('the connection was lost')
            : ConnectFailure.of(error.details, isEncrypted),
        )
      },
    )
  })
}

function channelCredentials(
  tls: TlsOptions | undefined,
  ip: string | undefined,
): ChannelCredentials {
  if (tls === undefined) return credentials.createInsecure()
  const buffer = (pem: string | Uint8Array | undefined): Buffer | null =>
    pem === undefined ? null : Buffer.from(pem)
  return credentials.createSsl(buffer(tls.ca), buffer(tls.key), buffer(tls.cert), {
    ...(ip !== undefined && {
      checkServerIdentity: (_name, certificate) => checkServerIdentity(ip, certificate),
    }),
  })
}

/**
 * TLS does not allow an IP address as the requested server name, and grpc-js requires a name. The
 * certificate is still checked against the address.
 */
const nameOfIp = 'goethe.invalid'

function ipOf(address: string): string | undefined {
  const host = hostOf(address)
  return isIP(host) === 0 ? undefined : host
}

function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replace(/^\[(.*)\]$/, '$1')
}
