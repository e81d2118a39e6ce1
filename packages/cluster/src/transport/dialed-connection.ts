/**
 * A connection that this process opens to a peer: name resolution, TCP or TLS, and the handshake. In that, this side
 * sends 'hello' and gets the peer's. It then sends its 'proof' of the shared secret, and gets the peer's.
 */
import { type Socket, connect as connectTcp } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { GoetheError } from '@goethe/core'
import { type FrameKind, FrameError } from './frame.js'
import { FrameConnection } from './frame-connection.js'
import { DialerHandshake, checkCluster } from './handshake.js'
import { type PeerPurpose, encodeClusterId } from './hello.js'
import { parsePeerAddress } from './peer-address.js'
import { PeerRefusal, problemKindOf } from './peer-refusal.js'
import { decodeRefusal } from './peer-refuse-frame.js'
import type { PeerSettings } from './peer-settings.js'
import { tlsSettings } from './peer-tls.js'
import type { PeerIdentity, PeerProblem } from './peer-transport.js'

interface DialedHandler {
  /** Called when the handshake is done and frames can be sent. */
  onReady(): void
  /** Called for each frame after the handshake. A thrown FrameError closes the connection. */
  onFrame(kind: FrameKind, body: Buffer): void
  /** Called once when the connection ends, unless `end` was called. */
  onEnd(problem: PeerProblem): void
}

export class DialedConnection {
  readonly #settings: PeerSettings
  readonly #to: string
  readonly #address: string
  readonly #handler: DialedHandler
  readonly #connection: FrameConnection
  readonly #stopTimer: () => void
  #handshake: DialerHandshake | undefined
  #peer: PeerIdentity | undefined
  /** The cluster id that the other end got last. */
  #saidClusterId: string | undefined
  #wanted = true

  /** Throws ArgumentError for an invalid address. */
  constructor(
    settings: PeerSettings,
    to: string,
    address: string,
    purpose: PeerPurpose,
    handler: DialedHandler,
  ) {
    this.#settings = settings
    this.#to = to
    this.#address = address
    this.#handler = handler
    const socket = openSocket(settings, address)
    this.#connection = new FrameConnection(socket, settings.connection, {
      onFrame: (kind, body) => {
        this.#onFrame(kind, body)
      },
      onEnd: (error) => {
        this.#onEnd(error)
      },
    })
    const { handshakeMs } = settings.limits
    this.#stopTimer = settings.clock.setTimer(
      () => {
        this.#connection.end(new Error(`it was not reached within ${handshakeMs} ms`))
      },
      handshakeMs,
      'background',
    )
    socket.once(settings.tls === undefined ? 'connect' : 'secureConnect', () => {
      this.#attempt(() => {
        const context = settings.handshake(socket)
        this.#saidClusterId = context.self.clusterId
        this.#handshake = new DialerHandshake(context, to, purpose)
        this.#connection.send('hello', [this.#handshake.hello])
      })
    })
  }

  /** Undefined until the peer has authenticated itself. */
  get peer(): PeerIdentity | undefined {
    return this.#peer
  }

  get ready(): boolean {
    return this.#peer !== undefined && !this.#connection.ended
  }

  send(kind: FrameKind, parts: readonly Uint8Array[]): boolean {
    return this.ready && this.#connection.send(kind, parts)
  }

  pause(): void {
    this.#connection.pause()
  }

  resume(): void {
    this.#connection.resume()
  }

  /** Call this when this process learns its cluster's id. Tells the id to the peer. */
  sayClusterId(): void {
    const { clusterId } = this.#settings.self
    if (!this.ready || clusterId === undefined || clusterId === this.#saidClusterId) return
    this.#saidClusterId = clusterId
    this.#attempt(() => {
      checkCluster(clusterId, this.#peer!)
      this.#connection.send('cluster', [encodeClusterId(clusterId)])
    })
  }

  /** Closes the connection at once, without calling the handler. */
  end(): void {
    this.#wanted = false
    this.#connection.end(new Error('the connection is no longer needed'))
  }

  #onFrame(kind: FrameKind, body: Buffer): void {
    this.#attempt(() => {
      if (kind === 'refuse') throw decodeRefusal(body, this.#peer !== undefined)
      if (this.#peer === undefined) this.#onHandshake(kind, body)
      else this.#handler.onFrame(kind, body)
    })
  }

  #onHandshake(kind: FrameKind, body: Buffer): void {
    const handshake = this.#handshake
    if (kind === 'hello' && handshake !== undefined) {
      this.#connection.send('proof', [handshake.onHello(body)])
      return
    }
    if (kind !== 'proof' || handshake === undefined) {
      throw new FrameError(`A frame of kind ${kind} came before the handshake was done`)
    }
    this.#peer = handshake.onProof(body)
    this.#stopTimer()
    this.#connection.open(this.#settings.limits.messageBytesMax)
    this.sayClusterId()
    if (this.ready) this.#handler.onReady()
  }

  /**
   * Runs `act`. A thrown FrameError or PeerRefusal closes the connection; other errors are defects.
   */
  #attempt(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (!(error instanceof FrameError || error instanceof PeerRefusal)) throw error
      this.#connection.end(error)
    }
  }

  #onEnd(error: Error): void {
    this.#stopTimer()
    if (!this.#wanted) return
    this.#wanted = false
    const kind = problemKindOf(error)
    // The other end may just close, for example if it refuses the certificate. So say how far it
    // got.
    const isSaid = error instanceof PeerRefusal
    const midway = !isSaid && this.#handshake !== undefined && this.#peer === undefined
    const reason = describe(error) + (midway ? ' before the handshake was done' : '')
    this.#handler.onEnd({
      kind,
      member: this.#to,
      address: this.#address,
      message:
        kind === 'unreachable'
          ? `Member ${this.#to} is not connected at ${this.#address}: ${reason}`
          : reason,
    })
  }
}

function openSocket(settings: PeerSettings, address: string): Socket {
  const { host, port } = parsePeerAddress(address)
  const { tls, lookup } = settings
  const options = { host, port, noDelay: true, ...(lookup !== undefined && { lookup }) }
  const socket =
    tls === undefined ? connectTcp(options) : connectTls({ ...options, ...tlsSettings(tls) })
  socket.setNoDelay(true)
  return socket
}

/** After failed attempts at several addresses of one name, only the inner errors have messages. */
function describe(error: Error): string {
  const { errors } = error as { errors?: Error[] }
  return errors?.map(({ message }) => message).join(', ') ?? error.message
}

/** Creates the error for a request that did not reach a peer. */
export function unavailable({ kind, message }: PeerProblem): GoetheError {
  const code = kind === 'unauthenticated' ? 'GOETHE_UNAUTHENTICATED' : 'GOETHE_UNAVAILABLE'
  return new GoetheError(code, message)
}
