/** One etcd server. Its connection opens on first use, and `reset` discards it after a failure. */
import { isIP } from 'node:net'
import { checkServerIdentity } from 'node:tls'
import {
  type ChannelCredentials,
  Client as GrpcClient,
  connectivityState,
  credentials,
} from '@grpc/grpc-js'
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'

/** The certificates and the key for TLS, in PEM. */
export interface EtcdTls {
  /** The authorities that may sign the servers' certificates. Default: those of Node.js. */
  ca?: string | undefined
  /** The certificate of the client. */
  cert?: string | undefined
  key?: string | undefined
}

export class EtcdEndpoint {
  /** `host:port`. */
  readonly address: string
  /**
   * The token that this server issued to the client's user: undefined before authentication, and ''
   * if authentication is disabled in etcd.
   */
  token: string | undefined
  #tls: EtcdTls | undefined
  #client: GrpcClient | undefined

  /** Accepts `host:port`, `http://host:port` and `https://host:port`. */
  constructor(text: string, tls: EtcdTls | undefined) {
    const [, scheme, address] = /^(?:(https?):\/\/)?([^/\s]+:\d{1,5})\/?$/.exec(text) ?? []
    if (address === undefined) {
      throw new ArgumentError(
        `An endpoint of etcd must be 'http://host:port' or 'https://host:port'; got ${describeValue(text)}`,
      )
    }
    if (scheme === 'http' && tls !== undefined) {
      throw new ArgumentError(`The endpoint ${text} uses no TLS: write https://, or leave TLS out`)
    }
    this.address = address
    this.#tls = scheme === 'https' ? (tls ?? {}) : tls
  }

  /**
   * Uses these files for all later connections, if the endpoint uses TLS. Calls under way can
   * finish on the old connection. Throws the error of node:tls if the files are not a certificate
   * with its key.
   */
  setTls(tls: EtcdTls): void {
    if (this.#tls === undefined) return
    channelCredentials(tls, undefined)
    this.#tls = tls
    this.reset()
  }

  get client(): GrpcClient {
    return (this.#client ??= this.#open())
  }

  /**
   * Connects, and calls `onOutcome` once: with undefined if there is a connection, or with the
   * reason why there is none.
   */
  connect(onOutcome: (failure: string | undefined) => void): void {
    const { client } = this
    const channel = client.getChannel()
    const check = (): void => {
      // With `true`, grpc-js would connect even after the client was closed, and never disconnect.
      const isClosed = channel.getConnectivityState(false) === connectivityState.SHUTDOWN
      const state = isClosed ? connectivityState.SHUTDOWN : channel.getConnectivityState(true)
      if (state === connectivityState.READY) onOutcome(undefined)
      else if (state === connectivityState.SHUTDOWN) onOutcome('the connection was closed')
      else if (state === connectivityState.TRANSIENT_FAILURE) reasonOf(client, onOutcome)
      else channel.watchConnectivityState(state, Infinity, check)
    }
    check()
  }

  /**
   * Discards the connection, so that the next call opens a new one. Calls under way can finish on
   * the old connection.
   */
  reset(): void {
    this.#client?.close()
    this.#client = undefined
  }

  #open(): GrpcClient {
    const host = this.address.slice(0, this.address.lastIndexOf(':')).replace(/^\[(.*)\]$/, '$1')
    const ip = isIP(host) === 0 || this.#tls === undefined ? undefined : host
    return new GrpcClient(`dns:${this.address}`, channelCredentials(this.#tls, ip), {
      'grpc.enable_retries': 0,
      // Ignores `http_proxy`, because it usually names a proxy for the internet, which does not
      // lead to etcd.
      'grpc.enable_http_proxy': 0,
      'grpc.use_local_subchannel_pool': 1,
      // By default, etcd closes a connection that gets pings more often than every five seconds. A
      // watch detects a dead server sooner, because it sends requests of its own.
      'grpc.keepalive_time_ms': 10_000,
      'grpc.keepalive_timeout_ms': 2_000,
      ...(ip !== undefined && { 'grpc.ssl_target_name_override': nameOfIp }),
    })
  }
}

/**
 * The server name that grpc-js sends if the address is an IP address, which TLS does not allow as a
 * server name. `checkServerIdentity` below compares the certificate with the IP address instead.
 */
const nameOfIp = 'etcd.invalid'

function channelCredentials(tls: EtcdTls | undefined, ip: string | undefined): ChannelCredentials {
  if (tls === undefined) return credentials.createInsecure()
  const bytes = (pem: string | undefined): Buffer | null =>
    pem === undefined ? null : Buffer.from(pem)
  return credentials.createSsl(bytes(tls.ca), bytes(tls.key), bytes(tls.cert), {
    ...(ip !== undefined && {
      checkServerIdentity: (_name, certificate) => checkServerIdentity(ip, certificate),
    }),
  })
}

/**
 * Finds out why there is no connection. grpc-js reports the reason only in the error of a call, so
 * this makes a call, which fails at once.
 */
function reasonOf(client: GrpcClient, onReason: (reason: string) => void): void {
  const nothing = Buffer.alloc(0)
  client.makeUnaryRequest(
    '/etcdserverpb.Maintenance/Status',
    () => nothing,
    () => undefined,
    undefined,
    { deadline: Date.now() + 1000 },
    (error) => {
      onReason(
        /Last error: (.*?)(?:\. Resolution note:.*)?$/s.exec(error?.details ?? '')?.[1] ??
          error?.details ??
          'the connection was lost',
      )
    },
  )
}
