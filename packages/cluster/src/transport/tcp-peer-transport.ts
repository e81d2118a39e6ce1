/**
 * Connects members over TCP or TLS, with its own frames.
 *
 * A member opens one connection to each peer and channel, and sends messages only on connections
 * that it opened. So it is clear who reconnects, two members that connect at the same time need not
 * agree on one connection, and a network that works in only one direction shows as exactly that.
 * Gossip has its own connection, so that it does not wait behind entries. Each bulk transfer has
 * one too, and all requests that a peer carries out share another.
 *
 * Own frames are faster than gRPC streams: a round trip of a small message takes about a third less
 * time, and less than half the CPU time. Writes wait for that round trip. For messages of 1 MiB
 * there is no difference. Own frames also let the transport decide about limits, backpressure, and
 * when a connection counts as lost. TLS makes the round trip of a small message about 40 % longer.
 */
import { type AbortSignalLike, ArgumentError, GoetheError } from '@goethe/core'
import { assert } from '@goethe/core/internal/basics'
import { FetchClient, fetchClosedError } from './fetch-client.js'
import { FetchServer } from './fetch-server.js'
import { ForwardClient, forwardClosedError } from './forward-client.js'
import { forwardOverheadBytes } from './forward-frames.js'
import { ForwardServer } from './forward-server.js'
import { Inbound } from './inbound.js'
import { parsePeerAddress } from './peer-address.js'
import { CountersByPeer } from './counters-by-peer.js'
import { PeerLink } from './peer-link.js'
import { PeerListener } from './peer-listener.js'
import { PeerSettings, type PeerTransportOptions } from './peer-settings.js'
import type { PeerTlsFiles } from './peer-tls.js'
import {
  type FetchHandler,
  type ForwardHandler,
  type ListenCounters,
  type PeerChannel,
  type PeerCounters,
  type PeerMessageHandler,
  type PeerProblem,
  type PeerProgressHandler,
  type PeerTransport,
  peerChannels,
} from './peer-transport.js'

type Links = Readonly<Record<PeerChannel, PeerLink>>

export class TcpPeerTransport implements PeerTransport {
  readonly #settings: PeerSettings
  readonly #listener: PeerListener
  readonly #counters = new CountersByPeer()
  readonly #links = new Map<string, Links>()
  readonly #inbound: Inbound
  readonly #fetchClient: FetchClient
  readonly #fetchServer: FetchServer
  readonly #forwardClient: ForwardClient
  readonly #forwardServer: ForwardServer
  #onConnected: ((member: string, channel: PeerChannel) => void) | undefined
  #onProgress: PeerProgressHandler | undefined
  #closed: Promise<void> | undefined

  /** Throws ArgumentError for invalid options. */
  constructor(options: PeerTransportOptions) {
    const settings = new PeerSettings(options)
    this.#settings = settings
    this.#fetchServer = new FetchServer(settings.limits)
    this.#forwardServer = new ForwardServer(settings.limits)
    this.#inbound = new Inbound(settings, this.#counters, this.#fetchServer, this.#forwardServer)
    this.#fetchClient = new FetchClient(settings)
    this.#forwardClient = new ForwardClient(settings)
    this.#listener = new PeerListener(settings, this.#inbound)
  }

  listen(address: { host: string; port: number }): Promise<{ host: string; port: number }> {
    return this.#listener.listen(address)
  }

  setClusterId(clusterId: string): void {
    const known = this.#settings.self.clusterId
    if (known === clusterId) return
    assert(known === undefined, `a store of the cluster ${known} cannot join another one`)
    this.#settings.setClusterId(clusterId)
    for (const links of this.#links.values()) {
      for (const channel of peerChannels) links[channel].sayClusterId()
    }
    this.#inbound.compareClusters()
  }

  /**
   * Uses a renewed certificate for new connections. Existing ones stay. Throws the errors of
   * node:tls for files that are not a certificate and its key.
   */
  setTls(files: PeerTlsFiles): void {
    this.#listener.setTls(files)
    this.#settings.setTls(files)
  }

  peers(addresses: ReadonlyMap<string, string>): void {
    if (this.#closed !== undefined) return
    for (const address of addresses.values()) parsePeerAddress(address)
    for (const [member, links] of this.#links) {
      if (addresses.get(member) === links.replica.address) continue
      stop(links)
      this.#links.delete(member)
    }
    for (const [member, address] of addresses) {
      if (member === this.#settings.self.member || this.#links.has(member)) continue
      this.#links.set(member, this.#connect(member, address))
    }
  }

  send(to: string, channel: PeerChannel, parts: readonly Uint8Array[]): boolean {
    let bytes = 0
    for (const part of parts) bytes += part.length
    this.#checkSize('message', to, bytes, this.#settings.limits.messageBytesMax)
    const counters = this.#counters.of(to)
    if (this.#links.get(to)?.[channel].send(parts) !== true) {
      counters.messagesDropped++
      return false
    }
    counters.messagesSent++
    counters.bytesSent += bytes
    return true
  }

  /** True if at least one member is connected. */
  get isConnected(): boolean {
    return [...this.#links.values()].some(({ replica }) => replica.connected)
  }

  connected(member: string, channel: PeerChannel): boolean {
    return this.#links.get(member)?.[channel].connected === true
  }

  onConnected(handler: (member: string, channel: PeerChannel) => void): void {
    this.#onConnected = handler
  }

  onMessage(handler: PeerMessageHandler): void {
    this.#inbound.handler = handler
  }

  onProgress(handler: PeerProgressHandler): void {
    this.#onProgress = handler
    this.#inbound.progress = handler
  }

  fetch(from: string, request: Uint8Array, signal?: AbortSignalLike): AsyncIterable<Uint8Array> {
    if (this.#closed !== undefined) throw fetchClosedError()
    return this.#fetchClient.fetch(from, this.#addressOf(from), request, signal)
  }

  onFetch(handler: FetchHandler): void {
    this.#fetchServer.handler = handler
  }

  async forward(to: string, request: Uint8Array, signal?: AbortSignalLike): Promise<Uint8Array> {
    if (this.#closed !== undefined) throw forwardClosedError()
    this.#checkSize('request', to, request.length, this.forwardBytesMax)
    return this.#forwardClient.forward(to, this.#addressOf(to), request, signal)
  }

  get forwardBytesMax(): number {
    return this.#settings.limits.messageBytesMax - forwardOverheadBytes
  }

  onForward(handler: ForwardHandler): void {
    this.#forwardServer.handler = handler
  }

  get refusals(): ReadonlyMap<string, PeerProblem> {
    return this.#problems((problem) => !isPassing(problem))
  }

  get unreached(): ReadonlyMap<string, PeerProblem> {
    return this.#problems(isPassing)
  }

  peerCounters(): ReadonlyMap<string, Readonly<PeerCounters>> {
    return this.#counters.all
  }

  listenCounters(): Readonly<ListenCounters> {
    return this.#listener.counters
  }

  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #close(): Promise<void> {
    for (const links of this.#links.values()) stop(links)
    this.#links.clear()
    this.#fetchClient.close()
    this.#forwardClient.close()
    await Promise.all([
      this.#listener.close(),
      this.#fetchServer.close(),
      this.#forwardServer.close(),
    ])
  }

  /** Returns the first matching problem of each member. */
  #problems(isWanted: (problem: PeerProblem) => boolean): ReadonlyMap<string, PeerProblem> {
    const found = new Map<string, PeerProblem>()
    for (const [member, links] of this.#links) {
      const problems = peerChannels.map((channel) => links[channel].problem)
      const problem = problems.find((one) => one !== undefined && isWanted(one))
      if (problem !== undefined) found.set(member, problem)
    }
    return found
  }

  #addressOf(member: string): string {
    const links = this.#links.get(member)
    if (links !== undefined) return links.replica.address
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `The address of member ${member} is unknown; check that it runs, and that discovery lists it`,
    )
  }

  #checkSize(what: string, to: string, bytes: number, bytesMax: number): void {
    if (bytes <= bytesMax) return
    throw new ArgumentError(
      `A ${what} to member ${to} has ${bytes} bytes; the maximum is ${bytesMax}`,
    )
  }

  #connect(member: string, address: string): Links {
    const counters = this.#counters.of(member)
    const link = (channel: PeerChannel) =>
      new PeerLink(this.#settings, member, address, channel, counters, {
        onConnected: () => {
          this.#onConnected?.(member, channel)
        },
        onReceiving: (peer) => {
          this.#onProgress?.(peer, 'receives')
        },
      })
    return { replica: link('replica'), gossip: link('gossip') }
  }
}

/** Returns true for problems that may end without any action. */
function isPassing({ kind }: PeerProblem): boolean {
  return kind === 'unreachable' || kind === 'busy'
}

function stop(links: Links): void {
  for (const channel of peerChannels) links[channel].stop()
}
