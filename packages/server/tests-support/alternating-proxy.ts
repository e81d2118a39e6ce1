/** Load balancers that send each request to the next server, also within one connection. */
import { once } from 'node:events'
import * as http from 'node:http'
import * as http2 from 'node:http2'
import type { AddressInfo, Server, Socket } from 'node:net'
import { pipeline } from 'node:stream'

export interface Proxy extends AsyncDisposable {
  /** What a client connects to. */
  readonly address: string
}

const host = '127.0.0.1'
const ignore = (): void => undefined

export function httpProxy(ports: readonly number[]): Promise<Proxy> {
  const agent = new http.Agent({ keepAlive: true })
  let count = 0
  const server = http.createServer({ maxHeaderSize: 2 ** 20 }, (request, response) => {
    const { method, url: path, headers } = request
    const port = ports[count++ % ports.length]
    const passed = http.request({ host, port, method, path, headers, agent }, (answer) => {
      response.writeHead(answer.statusCode!, answer.headers).flushHeaders()
      pipeline(answer, response, ignore)
    })
    passed.on('error', () => response.headersSent || response.writeHead(502).end())
    response.on('close', () => response.writableFinished || passed.destroy())
    request.pipe(passed)
  })
  server.keepAliveTimeout = 0
  return listen(server, 'http', () => agent.destroy())
}

export function grpcProxy(ports: readonly number[]): Promise<Proxy> {
  const options = { maxSessionMemory: 1000 }
  const sessions = new Map<number, http2.ClientHttp2Session>()
  const sessionOf = (port: number): http2.ClientHttp2Session => {
    const known = sessions.get(port)
    if (known === undefined || known.closed || known.destroyed)
      sessions.set(port, http2.connect(`http://${host}:${port}`, options).on('error', ignore))
    return sessions.get(port)!
  }
  let count = 0
  const server = http2
    .createServer(options)
    .on('stream', (stream: http2.ServerHttp2Stream, headers) => {
      relay(stream, sessionOf(ports[count++ % ports.length]!).request(headers))
    })
  return listen(server, 'goethe', () => sessions.forEach((session) => session.destroy()))
}

function relay(stream: http2.ServerHttp2Stream, passed: http2.ClientHttp2Stream): void {
  // A call that breaks off ends with UNAVAILABLE, as behind Envoy.
  let trailers: http2.IncomingHttpHeaders = { 'grpc-status': '14' }
  const respond = (headers: http2.OutgoingHttpHeaders): void => {
    if (stream.closed || stream.destroyed || stream.headersSent) return
    stream.respond(
      headers,
      'grpc-status' in headers ? { endStream: true } : { waitForTrailers: true },
    )
  }
  const end = (): void => {
    respond({ 'content-type': 'application/grpc', ...trailers })
    stream.end()
  }
  passed.on('response', respond).on('trailers', (received) => (trailers = received))
  passed.on('error', ignore).on('end', end).on('close', end)
  stream.on('wantTrailers', () => stream.sendTrailers(trailers))
  stream.on('error', ignore).on('close', () => passed.destroy())
  stream.on('end', () => stream.aborted || passed.end())
  stream.pipe(passed, { end: false }).pipe(stream, { end: false })
}

async function listen(server: Server, scheme: string, onClose: () => void): Promise<Proxy> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))))
  await once(server.listen(0, host), 'listening')
  return {
    address: `${scheme}://${host}:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      onClose()
      for (const socket of sockets) socket.destroy()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
