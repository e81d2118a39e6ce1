/** The options and limits of the connections between members. */
import { randomBytes } from 'node:crypto'
import type { LookupFunction } from 'node:net'
import { TLSSocket } from 'node:tls'
import { ArgumentError, type Clock, systemClock } from '@goethe/core'
import type { FrameConnectionOptions } from './frame-connection.js'
import type { HandshakeContext } from './handshake.js'
import { nonceBytes } from './hello.js'
import {
  type NameInCertificate,
  type PeerTlsFiles,
  certificateProblem,
  tlsBinding,
} from './peer-tls.js'
import type { PeerIdentity, PeerProblem } from './peer-transport.js'
import type { Socket } from 'node:net'

export interface PeerTransportOptions {
  /** The identity of this process. */
  readonly identity: PeerIdentity
  /**
   * Secrets that all members share, each of at least 16 bytes; 32 random bytes are a good choice.
   * Own proofs use the first one, and proofs of others may use any. To replace a secret while
   * members run, add the new one at the end everywhere, then move it to the front, then remove the
   * old one.
   */
  readonly secrets?: readonly string[]
  /**
   * Certificates for TLS. Without them, a shared secret is required, and anybody who can read the
   * network traffic can read the events.
   */
  readonly tls?: PeerTlsFiles
  /** The name that a member's certificate must have. Default: the member's name. */
  readonly nameInCertificate?: NameInCertificate
  /**
   * Called when the reason changes for which a member is not connected, and for errors of peers.
   */
  readonly onProblem?: (problem: PeerProblem) => void
  /**
   * Returns whether a store is known to be in sync. Of two processes with the same name, the one
   * with such a store wins. Default: always false.
   */
  readonly isInSync?: (storeId: string) => boolean
  readonly clock?: Clock
  /** Returns a random number from 0 to 1, for the pauses between attempts to connect. */
  readonly random?: () => number
  /** Resolves host names, at each attempt to connect. Default: the resolver of the system. */
  readonly lookup?: LookupFunction
  readonly limits?: Partial<PeerLimits>
}

export interface PeerLimits {
  /** Interval of keepalive frames, in milliseconds. Default 500. */
  readonly keepaliveMs: number
  /**
   * Maximum silence of a peer before its connection counts as lost, in milliseconds. Default 2,000.
   */
  readonly silenceMs: number
  /**
   * Timeout for name resolution, connecting and the handshake together, in milliseconds. Default
   * 2,000.
   */
  readonly handshakeMs: number
  /** Longest pause between attempts to connect, in milliseconds. Default 1,000. */
  readonly reconnectMsMax: number
  /** Maximum bytes of a message, of a chunk of bulk data, and of a request. Default 64 MiB. */
  readonly messageBytesMax: number
  /** Bytes that may wait on a connection for a slow peer. Default 32 MiB. */
  readonly queueBytesMax: number
  /**
   * Maximum connections without a finished handshake. The oldest is closed if there are more.
   * Default 64.
   */
  readonly strangersMax: number
  /** Maximum requests for bulk data that are answered at a time. Default 4. */
  readonly fetchesMax: number
  /** Maximum requests of other members that are carried out at a time. Default 10,000. */
  readonly forwardsMax: number
}

export const defaultPeerLimits: PeerLimits = {
  keepaliveMs: 500,
  silenceMs: 2_000,
  handshakeMs: 2_000,
  reconnectMsMax: 1_000,
  messageBytesMax: 64 * 2 ** 20,
  queueBytesMax: 32 * 2 ** 20,
  strangersMax: 64,
  fetchesMax: 4,
  forwardsMax: 10_000,
}

const secretBytesMin = 16

/** The options with their defaults, and the current identity and certificate of this process. */
export class PeerSettings {
  readonly secrets: readonly string[]
  readonly clock: Clock
  readonly random: () => number
  readonly lookup: LookupFunction | undefined
  readonly limits: PeerLimits
  readonly onProblem: (problem: PeerProblem) => void
  readonly isInSync: (storeId: string) => boolean
  readonly #nameInCertificate: NameInCertificate
  #self: PeerIdentity
  #tls: PeerTlsFiles | undefined

  /**
   * Throws ArgumentError if there is neither a secret nor a certificate, or if a secret is too
   * short.
   */
  constructor(options: PeerTransportOptions) {
    const { identity, secrets = [], tls, nameInCertificate = (member: string) => member } = options
    if (secrets.length === 0 && tls === undefined) {
      throw new ArgumentError(
        'Members need a shared secret or certificates to authenticate each other',
      )
    }
    if (secrets.some((secret) => Buffer.byteLength(secret) < secretBytesMin)) {
      throw new ArgumentError(
        `A shared secret needs at least ${secretBytesMin} bytes: generate a random one`,
      )
    }
    this.#self = identity
    this.secrets = secrets
    this.#tls = tls
    this.#nameInCertificate = nameInCertificate
    this.clock = options.clock ?? systemClock()
    this.random = options.random ?? Math.random
    this.lookup = options.lookup
    this.limits = { ...defaultPeerLimits, ...options.limits }
    this.onProblem = options.onProblem ?? (() => {})
    this.isInSync = options.isInSync ?? (() => false)
  }

  get self(): PeerIdentity {
    return this.#self
  }

  setClusterId(clusterId: string): void {
    this.#self = { ...this.#self, clusterId }
  }

  get tls(): PeerTlsFiles | undefined {
    return this.#tls
  }

  setTls(tls: PeerTlsFiles): void {
    this.#tls = tls
  }

  get connection(): FrameConnectionOptions {
    return { clock: this.clock, ...this.limits }
  }

  /**
   * Returns the context for the handshake of one connection. If it uses TLS, TLS must be
   * established.
   */
  handshake(socket: Socket): HandshakeContext {
    const encrypted = socket instanceof TLSSocket ? socket : undefined
    return {
      self: this.#self,
      secrets: this.secrets,
      nonce: randomBytes(nonceBytes),
      binding: encrypted === undefined ? Buffer.alloc(0) : tlsBinding(encrypted),
      certificateProblem: (member) =>
        encrypted && certificateProblem(encrypted, member, this.#nameInCertificate),
    }
  }
}
