/**
 * Listens on the gRPC port. If grpc-js listened itself, the server could not count, limit and time
 * out its connections. So this class accepts them, and hands each to grpc-js once it has proved
 * that it speaks HTTP/2. A client that sends nothing, or something else, costs only a socket for a
 * while.
 */
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { type AddressInfo, type Server, type Socket, createServer } from 'node:net'
import { type TlsOptions, createServer as createTlsServer } from 'node:tls'
import { GoetheError } from '@goethe/core'
import type { ServedTls } from '../tls/served-tls.js'
import type { Address, ServerContext } from '../server-context.js'
import { secureContextOf, tlsOptionsOf } from '../tls/tls-files.js'
import { UnheardConnections } from '../limits/unheard-connections.js'
import { OpenSockets } from './open-sockets.js'

/** The first bytes of every HTTP/2 connection (RFC 9113, 3.4). */
const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')

/** The answer to other protocols, for example to curl or a probe that uses the wrong port. */
const wrongPort = Buffer.from(
  'HTTP/1.1 400 Bad Request\r\nconnection: close\r\ncontent-type: text/plain\r\n\r\n' +
    'This port accepts only gRPC over HTTP/2. For HTTP/1.1, use http.port\n',
)

/** The certificate of a port, and a way to learn of its renewal. */
export type PortTls = Pick<ServedTls, 'files' | 'onChange'>

interface GrpcListenerOptions {
  /** Default: none, which means plain text. */
  tls?: PortTls | undefined
  /** Gets each connection that has started to speak HTTP/2. */
  onConnection: (socket: Socket) => void
}

export class GrpcListener {
  readonly address: Address
  readonly #server: Server
  readonly #sockets: OpenSockets
  /** The connections that were not handed over yet. */
  readonly #unheard: UnheardConnections
  readonly #endRenewal: (() => void) | undefined

  private constructor(
    server: Server,
    sockets: OpenSockets,
    unheard: UnheardConnections,
    endRenewal: (() => void) | undefined,
  ) {
    const { address, port } = server.address() as AddressInfo
    this.address = { host: address, port }
    this.#server = server
    this.#sockets = sockets
    this.#unheard = unheard
    this.#endRenewal = endRenewal
  }

  /** Starts to listen. Rejects with GOETHE_UNAVAILABLE if the address is not available. */
  static async open(
    context: ServerContext,
    { tls, onConnection }: GrpcListenerOptions,
  ): Promise<GrpcListener> {
    const { host, port } = context.config.grpc
    const { server, endRenewal } = createPort(context, tls)
    context.connections.limit(server, 'grpc')
    const sockets = new OpenSockets()
    const unheard = new UnheardConnections(server)
    server.on('connection', (socket: Socket) => sockets.add(socket))
    server.on(tls === undefined ? 'connection' : 'secureConnection', (socket: Socket) => {
      awaitPreface(socket, context, () => {
        unheard.heard(socket)
        onConnection(socket)
      })
    })
    try {
      const { address } = await lookup(host)
      server.listen({ host: address, port })
      await once(server, 'listening')
    } catch (cause) {
      endRenewal?.()
      throw new GoetheError(
        'GOETHE_UNAVAILABLE',
        `gRPC cannot listen on ${host}:${port} (grpc.host, grpc.port): ${(cause as Error).message}; choose a free port and an address of this machine`,
        { cause },
      )
    }
    return new GrpcListener(server, sockets, unheard, endRenewal)
  }

  /** Accepts no more connections, and resolves when the existing ones have ended. */
  async close(): Promise<void> {
    this.#endRenewal?.()
    const closed = once(this.#server, 'close')
    this.#server.close()
    this.#unheard.end()
    await closed
  }

  /** Closes all connections at once. */
  cutOff(): void {
    this.#sockets.destroy()
  }
}

function createPort(
  { config }: ServerContext,
  tls: PortTls | undefined,
): { server: Server; endRenewal: (() => void) | undefined } {
  if (tls === undefined) {
    return { server: createServer({ noDelay: true }), endRenewal: undefined }
  }
  const options: TlsOptions = {
    ...tlsOptionsOf(tls.files, config.keepalive),
    ALPNProtocols: ['h2'],
    noDelay: true,
  }
  const server = createTlsServer(options)
  server.on('tlsClientError', (_error, socket) => socket.destroy())
  const endRenewal = tls.onChange((files) => {
    server.setSecureContext(secureContextOf(files))
  })
  return { server, endRenewal }
}

/**
 * Calls `onPreface` when a connection has sent the HTTP/2 preface, and leaves the preface in the
 * socket for the next reader.
 */
function awaitPreface(
  socket: Socket,
  { clock, config }: ServerContext,
  onPreface: () => void,
): void {
  const destroy = (): void => {
    socket.destroy()
  }
  const cancel = clock.setTimer(destroy, config.keepalive.handshakeTimeoutMs, 'background')
  const onReadable = (): void => {
    const first = socket.read(preface.length) as Buffer | null
    if (first === null) return
    end()
    if (first.equals(preface)) {
      socket.unshift(first)
      onPreface()
    } else {
      refuse(socket)
    }
  }
  const end = (): void => {
    cancel()
    socket.off('readable', onReadable)
    socket.off('close', end)
    socket.off('end', destroy)
  }
  // An error before the preface needs no handling. After it, grpc-js listens for errors.
  socket.on('error', () => undefined)
  socket.on('readable', onReadable)
  socket.once('close', end)
  socket.once('end', destroy)
}

/** Answers what this port is for, also to a client that wants TLS, and closes the connection. */
function refuse(socket: Socket): void {
  // Unread input would reset the connection before the answer has arrived.
  socket.resume()
  socket.end(wrongPort, () => socket.destroy())
}
