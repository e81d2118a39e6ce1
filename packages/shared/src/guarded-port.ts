/**
 * A port on the loopback address that passes a browser's requests to a server. Every user of the machine can
 * reach the port, so it serves only browsers that have come through a secret link.
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { type IncomingMessage, type ServerResponse, createServer, request } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { pipeline } from 'node:stream'
import { newToken } from './write-proofs.js'

export interface ConsolePort extends AsyncDisposable {
  /** Whoever has this link may do everything with the log. */
  readonly link: URL
  /** A link that works once. Use it in a command line, which other users can see. */
  readonly singleUseLink: URL
  close(): Promise<void>
}

/** The server behind the port. */
export interface Upstream {
  /** The token that the port adds to each request. */
  token(): string
  /** Opens a connection for one request. */
  connect(isAbandoned: () => boolean): Promise<Socket>
  close(): Promise<void>
}

/** The port closes `upstream` with itself. Rejects with the error of the system if it cannot listen. */
export async function openGuardedPort(upstream: Upstream, port: number): Promise<ConsolePort> {
  const key = newToken()
  let singleUseKey: string | undefined = newToken()
  const server = createServer((incoming, response) => {
    const [, given] = /^\/\?key=([\w-]+)$/.exec(incoming.url!) ?? []
    const isSingleUse = isSame(given, singleUseKey)
    if (isSingleUse) singleUseKey = undefined
    // Browsers do not tell the cookies of several ports apart.
    const cookie = `goethe-${incoming.socket.localPort}=${key}`
    if (isSingleUse || isSame(given, key)) {
      const headers = { location: '/', 'set-cookie': `${cookie}; HttpOnly; SameSite=Lax` }
      response.writeHead(303, headers).end()
    } else if (incoming.headers.cookie?.split('; ').some((one) => isSame(one, cookie))) {
      forward(upstream, incoming, response).catch((error: unknown) => {
        answer(response, 503, `The log does not answer: ${(error as Error).message}`)
      })
    } else answer(response, 403, 'Open the link that `goethe open` has printed')
  })
  const close = async (): Promise<void> => {
    server.close()
    server.closeAllConnections()
    await upstream.close()
  }
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening')
  } catch (error) {
    await close()
    throw error
  }
  const linkWith = (secret: string): URL =>
    new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/?key=${secret}`)
  const links = { link: linkWith(key), singleUseLink: linkWith(singleUseKey) }
  return { ...links, close, [Symbol.asyncDispose]: close }
}

async function forward(
  upstream: Upstream,
  incoming: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const socket = await upstream.connect(() => response.destroyed)
  if (response.destroyed) return void socket.destroy()
  const { cookie: _, ...given } = incoming.headers
  const headers = { ...given, authorization: `Bearer ${upstream.token()}`, connection: 'close' }
  const { method, url: path } = incoming
  const outgoing = request({ createConnection: () => socket, method, path, headers })
  outgoing.on('error', () => undefined)
  response.once('close', () => outgoing.destroy())
  const [answered] = (await once(incoming.pipe(outgoing), 'response')) as [IncomingMessage]
  response.writeHead(answered.statusCode!, answered.headers).flushHeaders()
  pipeline(answered, response, () => undefined)
}

function answer(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`)
}

function isSame(given: string | undefined, secret: string | undefined): boolean {
  if (given === undefined || secret === undefined) return false
  const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest()
  return timingSafeEqual(hashOf(given), hashOf(secret))
}
