/**
 * Shows a shared log in a browser, which cannot use a socket: a port on the loopback address passes
 * requests to the owner. Every user of the machine can reach the port, so it serves only browsers that have
 * come through a secret link.
 */
import { createHash, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { type IncomingMessage, type ServerResponse, createServer, request } from 'node:http'
import { type AddressInfo, type Socket, connect } from 'node:net'
import { pipeline } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { SharedLogOptions } from './options.js'
import { Participant } from './participant.js'
import { ForwardingLog } from './shared-log.js'
import { newToken } from './write-proofs.js'

export interface ConsolePort extends AsyncDisposable {
  /** Whoever has this link may do everything with the log. */
  readonly link: URL
  /** A link that works once. Use it in a command line, which other users can see. */
  readonly singleUseLink: URL
  close(): Promise<void>
}

export interface ConsolePortOptions extends SharedLogOptions {
  /** The port on 127.0.0.1. Default: a free one. */
  port?: number | undefined
}

const ownerWaitMs = 30_000
const retryMs = 50

/** Rejects as `openSharedLog` does, and with the error of the system if it cannot listen on the port. */
export async function openConsolePort(
  directory: string,
  { port = 0, ...options }: ConsolePortOptions = {},
): Promise<ConsolePort> {
  const participant = await Participant.join(directory, options)
  const log = await ForwardingLog.open(participant)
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
      forward(participant, incoming, response).catch((error: unknown) => {
        answer(response, 503, `The owner of the log does not answer: ${(error as Error).message}`)
      })
    } else answer(response, 403, 'Open the link that `goethe open` has printed')
  })
  const close = async (): Promise<void> => {
    server.close()
    server.closeAllConnections()
    await log.close()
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
  participant: Participant,
  incoming: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const socket = await connectToOwner(participant, response)
  if (response.destroyed) return void socket.destroy()
  const { cookie: _, ...given } = incoming.headers
  const headers = { ...given, authorization: `Bearer ${participant.token}`, connection: 'close' }
  const { method, url: path } = incoming
  const outgoing = request({ createConnection: () => socket, method, path, headers })
  outgoing.on('error', () => undefined)
  response.once('close', () => outgoing.destroy())
  const [answered] = (await once(incoming.pipe(outgoing), 'response')) as [IncomingMessage]
  response.writeHead(answered.statusCode!, answered.headers).flushHeaders()
  pipeline(answered, response, () => undefined)
}

/** Waits for a change of the owner, as the calls of a log do. */
async function connectToOwner(participant: Participant, response: ServerResponse): Promise<Socket> {
  for (const endMs = performance.now() + ownerWaitMs; ; await sleep(retryMs)) {
    try {
      const socket = connect(await participant.locate())
      await once(socket, 'connect')
      return socket
    } catch (error) {
      if (response.destroyed || performance.now() >= endMs) throw error
    }
  }
}

function answer(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`)
}

function isSame(given: string | undefined, secret: string | undefined): boolean {
  if (given === undefined || secret === undefined) return false
  const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest()
  return timingSafeEqual(hashOf(given), hashOf(secret))
}
