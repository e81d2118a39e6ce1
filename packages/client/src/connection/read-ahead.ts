/**
 * Keeps a connection reading while its write waits.
 *
 * The HTTP/2 of Node.js stops reading from a socket until its own write has finished. If both ends
 * send more than the system's buffers hold, each waits for the other for ever. One end that reads
 * on prevents this. It is the client, because the pause protects a server from callers that flood it.
 */
import type { Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { TLSSocket } from 'node:tls'
import type { ChannelCredentials } from '@grpc/grpc-js'

/**
 * Lets each connection of these credentials take `bytesMax` that HTTP/2 has not asked for yet. Only
 * the credentials get to see the sockets of grpc-js, so they pass each to `onSocket`. Their method is internal; tests check it.
 */
export function readingAhead(
  credentials: ChannelCredentials,
  bytesMax: number,
  onSocket?: (socket: Socket) => void,
): ChannelCredentials {
  const createConnector = credentials._createSecureConnector.bind(credentials)
  credentials._createSecureConnector = (...args) => {
    const connector = createConnector(...args)
    const connect = connector.connect.bind(connector)
    connector.connect = async (plain) => {
      const { socket, secure } = await connect(plain)
      onSocket?.(socket)
      return { socket: readAhead(socket, bytesMax), secure }
    }
    return connector
  }
  return credentials
}

/** HTTP/2 then pauses the socket as a stream, and a paused stream still fills its buffer. */
function readAhead(socket: Socket, bytesMax: number): Socket {
  const StreamSocket = (streamSocketClass ??= findStreamSocketClass())
  if (StreamSocket === undefined) return socket
  // A stream enlarges its buffer to the size that a reader asks for. It has fewer bytes, and keeps them.
  socket.read(bytesMax)
  const outer = new StreamSocket(socket)
  // When the peer hangs up, the inner socket ends itself, and its close destroys the outer one. If the outer one
  // shut down too, the next write of HTTP/2 would fail an assertion of Node.js, which ends the process.
  outer.allowHalfOpen = true
  // grpc-js lets the process exit while no call runs.
  outer.ref = () => (socket.ref(), outer)
  outer.unref = () => (socket.unref(), outer)
  // HTTP/2 would do these two things with the socket itself.
  socket.setNoDelay()
  if (socket instanceof TLSSocket) socket.disableRenegotiation()
  return outer
}

type StreamSocketClass = new (stream: Socket) => Socket

let streamSocketClass: StreamSocketClass | undefined

/**
 * Node.js wraps a stream in this class to use it as a socket, but does not export the class. Bun and
 * Deno have sockets of their own.
 */
function findStreamSocketClass(): StreamSocketClass | undefined {
  if ('bun' in process.versions || 'deno' in process.versions) return undefined
  const probe = new TLSSocket(new PassThrough() as unknown as Socket)
  const { _handle: handle } = probe as { _handle?: { _parentWrap?: Socket } }
  const found = handle?._parentWrap?.constructor
  probe.destroy()
  return found as StreamSocketClass | undefined
}
