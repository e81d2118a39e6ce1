/**
 * The port to which peers connect. It limits the number of connections without a finished
 * handshake.
 */
import {
  type AddressInfo,
  type Server,
  type Socket,
  createServer as createTcpServer,
} from 'node:net'
import { type TLSSocket, Server as TlsServer, createServer as createTlsServer } from 'node:tls'
import { GoetheError } from '@goethe/core'
import { assert } from '@goethe/core/internal/basics'
import { AcceptedConnection, type AcceptedHandler } from './accepted-connection.js'
import { PeerRefusal, problemKindOf } from './peer-refusal.js'
import type { PeerSettings } from './peer-settings.js'
import { type PeerTlsFiles, tlsSettings } from './peer-tls.js'
import type { ListenCounters, PeerProblemKind } from './peer-transport.js'
import { RepeatedProblems } from './repeated-problems.js'

/** Far more connections than members open. The system closes further ones. */
const connectionsMax = 1024

export class PeerListener {
  readonly counters: ListenCounters = {
    accepted: 0,
    refused: {
      unreachable: 0,
      unauthenticated: 0,
      'wrong-cluster': 0,
      'wrong-member': 0,
      'name-taken': 0,
      version: 0,
      hostile: 0,
      busy: 0,
    },
  }
  readonly #settings: PeerSettings
  readonly #handler: AcceptedHandler
  readonly #server: Server
  /** All sockets, including those in the TLS handshake. */
  readonly #sockets = new Set<Socket>()
  readonly #problems: RepeatedProblems
  /** Connections without a finished handshake, the oldest first. */
  readonly #handshaking = new Set<AcceptedConnection>()

  constructor(settings: PeerSettings, handler: AcceptedHandler) {
    this.#settings = settings
    this.#problems = new RepeatedProblems(settings.clock)
    this.#handler = {
      refusalOf: handler.refusalOf,
      onPeer: (connection, purpose) => {
        this.#handshaking.delete(connection)
        handler.onPeer(connection, purpose)
      },
      onFrame: handler.onFrame,
      onReceiving: handler.onReceiving,
      onEnd: (connection, error) => {
        this.#handshaking.delete(connection)
        handler.onEnd(connection, error)
        this.#onEnd(connection, error)
      },
    }
    this.#server = this.#createServer()
    this.#server.maxConnections = connectionsMax
  }

  async listen({ host, port }: { host: string; port: number }) {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', (cause: Error) => {
        const message = `Cannot listen for members at ${host}:${port}: ${cause.message}; choose a free port and an address of this machine`
        reject(new GoetheError('GOETHE_UNAVAILABLE', message, { cause }))
      })
      this.#server.listen({ host, port }, () => {
        this.#server.removeAllListeners('error')
        // The system could not accept a connection. The port stays open.
        this.#server.on('error', (error) => {
          this.#report('unreachable', undefined, `${host}:${port}`, error.message)
        })
        resolve()
      })
    })
    const address = this.#server.address() as AddressInfo
    return { host: address.address, port: address.port }
  }

  /** Uses these files for new connections. Throws if they are not a valid certificate and key. */
  setTls(files: PeerTlsFiles): void {
    assert(this.#server instanceof TlsServer, 'TLS cannot be switched on while members run')
    this.#server.setSecureContext(files)
  }

  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => {
      this.#server.close(() => {
        resolve()
      })
    })
    for (const socket of this.#sockets) socket.destroy()
    await closed
  }

  #createServer(): Server {
    const { tls, limits } = this.#settings
    const server =
      tls === undefined
        ? createTcpServer({ noDelay: true })
        : createTlsServer({
            ...tlsSettings(tls),
            noDelay: true,
            handshakeTimeout: limits.handshakeMs,
          })
    server.on('connection', (socket: Socket) => {
      this.counters.accepted++
      this.#sockets.add(socket)
      socket.on('error', () => {})
      socket.on('close', () => this.#sockets.delete(socket))
      if (tls === undefined) this.#accept(socket)
    })
    server.on('secureConnection', (socket: Socket) => {
      this.#accept(socket)
    })
    server.on('tlsClientError', (error: Error, socket: TLSSocket) => {
      // Node.js leaves the socket open after a timeout.
      socket.destroy()
      // Node.js reports a certificate that it has refused as a closed connection.
      const { authorizationError: refusal } = socket
      const kind = refusal ? 'unauthenticated' : problemKindOf(error)
      // A connection that just closed, such as a probe of the port, is not a certificate problem.
      if (kind === 'unreachable') return
      const { reason, code = error.message } = error as { reason?: string; code?: string }
      this.#report(
        kind,
        undefined,
        'unknown',
        `The TLS handshake of a connection failed: ${String(refusal ?? reason ?? code)}`,
      )
    })
    return server
  }

  #accept(socket: Socket): void {
    // The peer closed the connection before it was accepted.
    if (socket.destroyed) return
    this.#handshaking.add(new AcceptedConnection(this.#settings, socket, this.#handler))
    if (this.#handshaking.size <= this.#settings.limits.strangersMax) return
    const [oldest] = this.#handshaking
    oldest!.end(new PeerRefusal('busy', 'Too many connections have not finished the handshake'))
  }

  #onEnd({ peer, address }: AcceptedConnection, error: Error): void {
    const kind = problemKindOf(error)
    // Do not report lost connections: the peer that opened them reports more about the cause.
    if (kind !== 'unreachable') this.#report(kind, peer?.member, address, error.message)
  }

  #report(
    kind: PeerProblemKind,
    member: string | undefined,
    address: string,
    message: string,
  ): void {
    this.counters.refused[kind]++
    const problem = { kind, member, address, message }
    if (this.#problems.isNews(problem)) this.#settings.onProblem(problem)
  }
}
