/**
 * A connection that a peer has opened, including its handshake.
 *
 * The peer sends `hello` and gets one back. It then sends `proof`, and gets this member's proof. The clusters are
 * compared only after that. A member that learns its cluster's id later sends it in a frame `cluster`.
 */
import type { Socket } from 'node:net'
import { type FrameKind, FrameError } from './frame.js'
import { FrameConnection } from './frame-connection.js'
import { AcceptorHandshake, checkCluster, clusterProblem } from './handshake.js'
import { type PeerPurpose, decodeClusterId } from './hello.js'
import { PeerRefusal } from './peer-refusal.js'
import { encodeRefusal } from './peer-refuse-frame.js'
import type { PeerSettings } from './peer-settings.js'
import type { PeerIdentity } from './peer-transport.js'

export interface AcceptedHandler {
  /**
   * Returns why to refuse an authenticated peer, or undefined to accept it. Not called for peers of
   * another cluster.
   */
  refusalOf(peer: PeerIdentity): PeerRefusal | undefined
  /** Called when a peer has authenticated itself. */
  onPeer(connection: AcceptedConnection, purpose: PeerPurpose): void
  /**
   * Called for each frame after the handshake. A thrown FrameError or PeerRefusal closes the
   * connection.
   */
  onFrame(connection: AcceptedConnection, kind: FrameKind, body: Buffer): void
  /** Called several times a second while a large frame arrives. */
  onReceiving(connection: AcceptedConnection): void
  onEnd(connection: AcceptedConnection, error: Error): void
}

export class AcceptedConnection {
  readonly #settings: PeerSettings
  readonly #handler: AcceptedHandler
  readonly #connection: FrameConnection
  readonly #handshake: AcceptorHandshake
  readonly #stopTimer: () => void
  readonly address: string
  #peer: PeerIdentity | undefined

  constructor(settings: PeerSettings, socket: Socket, handler: AcceptedHandler) {
    this.#settings = settings
    this.#handler = handler
    this.#connection = new FrameConnection(socket, settings.connection, {
      onFrame: (kind, body) => {
        this.#attempt(() => {
          this.#onFrame(kind, body)
        })
      },
      onReceiving: () => {
        if (this.#peer !== undefined) handler.onReceiving(this)
      },
      onEnd: (error) => {
        this.#stopTimer()
        handler.onEnd(this, error)
      },
    })
    this.address = this.#connection.address
    this.#handshake = new AcceptorHandshake(settings.handshake(socket))
    const { handshakeMs } = settings.limits
    this.#stopTimer = settings.clock.setTimer(
      () => {
        this.refuse(
          new PeerRefusal('unauthenticated', `No handshake was done within ${handshakeMs} ms`),
        )
      },
      handshakeMs,
      'background',
    )
  }

  /** Undefined until the peer has authenticated itself. */
  get peer(): PeerIdentity | undefined {
    return this.#peer
  }

  get ended(): boolean {
    return this.#connection.ended
  }

  send(kind: FrameKind, parts: readonly Uint8Array[]): boolean {
    return this.#connection.send(kind, parts)
  }

  /** Resolves when at most `aheadBytes` wait to be sent, or when the connection has ended. */
  drained(aheadBytes: number): Promise<void> {
    return this.#connection.drained(aheadBytes)
  }

  /** Call this when this process learns its cluster's id. The other end does the same. */
  compareClusters(): void {
    this.#attempt(() => {
      if (this.#peer !== undefined) checkCluster(this.#settings.self.clusterId, this.#peer)
    })
  }

  /** Tells the peer the reason, and closes the connection. */
  refuse(refusal: PeerRefusal): void {
    this.#connection.send('refuse', [encodeRefusal(refusal)])
    this.#connection.finish(refusal)
  }

  end(error: Error): void {
    this.#connection.end(error)
  }

  #onFrame(kind: FrameKind, body: Buffer): void {
    if (this.#peer === undefined) this.#onHandshake(kind, body)
    else if (kind === 'cluster') this.#onCluster(body)
    else this.#handler.onFrame(this, kind, body)
  }

  #onHandshake(kind: FrameKind, body: Buffer): void {
    if (kind === 'hello') {
      this.#connection.send('hello', [this.#handshake.onHello(body)])
      return
    }
    if (kind !== 'proof') {
      throw new FrameError(`A frame of kind ${kind} came before the handshake was done`)
    }
    const { proof, peer, purpose } = this.#handshake.onProof(body)
    this.#stopTimer()
    this.#peer = peer
    const isForeign = clusterProblem(this.#settings.self.clusterId, peer) !== undefined
    const refusal = isForeign ? undefined : this.#handler.refusalOf(peer)
    // Refuse before sending the proof: after it, the other end regards the connection as ready.
    if (refusal !== undefined) throw refusal
    // A peer of another cluster gets the proof too, so that it can trust the refusal that follows.
    this.#connection.send('proof', [proof])
    checkCluster(this.#settings.self.clusterId, peer)
    this.#connection.open(this.#settings.limits.messageBytesMax)
    this.#handler.onPeer(this, purpose)
  }

  #onCluster(body: Buffer): void {
    this.#peer = { ...this.#peer!, clusterId: decodeClusterId(body) }
    checkCluster(this.#settings.self.clusterId, this.#peer)
  }

  /**
   * Runs `act`. A thrown PeerRefusal or FrameError closes the connection; other errors are defects.
   */
  #attempt(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (error instanceof PeerRefusal) this.refuse(error)
      else if (error instanceof FrameError) this.#connection.end(error)
      else throw error
    }
  }
}
