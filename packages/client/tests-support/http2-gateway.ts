/** A gateway that understands HTTP/2, and mistreats the streams of ReadPages as a test says. It passes all other calls. */
import { once } from 'node:events'
import {
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
  connect,
  createServer,
} from 'node:http2'
import type { AddressInfo } from 'node:net'

export class Http2Gateway {
  /** What happens to new streams. One that is buffered reaches the server only when its request has ended. */
  mode: 'pass' | 'refuse' | 'buffer' = 'pass'
  readonly #server = createServer()
  readonly #sessions = new Set<{ destroy(): void }>()
  readonly #streams = new Map<ServerHttp2Stream, ClientHttp2Stream>()

  static async start(targetPort: number): Promise<Http2Gateway> {
    const gateway = new Http2Gateway()
    gateway.#server.on('session', (session) => {
      const target = connect(`http://127.0.0.1:${targetPort}`).on('error', ignore)
      gateway.#sessions.add(session).add(target)
      session.on('stream', (stream, headers) => {
        gateway.#pass(stream.on('error', ignore), headers, () => target.request(headers))
      })
    })
    await once(gateway.#server.listen(0, '127.0.0.1'), 'listening')
    return gateway
  }

  get address(): string {
    return `goethe://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** The open streams pass nothing more in this direction, and nobody hears of it. */
  drop(direction: 'up' | 'down'): void {
    for (const [down, up] of this.#streams) {
      if (direction === 'up') down.unpipe(up)
      else up.unpipe(down)
    }
  }

  async stop(): Promise<void> {
    for (const session of this.#sessions) session.destroy()
    await this.#server[Symbol.asyncDispose]()
  }

  #pass(
    down: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    open: () => ClientHttp2Stream,
  ): void {
    const isPages = headers[':path']!.endsWith('/ReadPages')
    const mode = isPages ? this.mode : 'pass'
    if (mode === 'refuse') return down.respond({ ':status': 403 }, { endStream: true })
    const forward = (): ClientHttp2Stream => {
      const up = open().on('error', ignore)
      let trailers: IncomingHttpHeaders = {}
      up.on('trailers', (given: IncomingHttpHeaders) => (trailers = given))
      up.on('response', (response) => {
        if (down.destroyed) return
        if ('grpc-status' in response) return down.respond(response, { endStream: true })
        down.respond(response, { waitForTrailers: true })
        up.pipe(down.on('wantTrailers', () => down.sendTrailers(trailers)))
      })
      down.on('close', () => up.destroy())
      if (isPages) this.#streams.set(down, up)
      return up
    }
    if (mode === 'pass') down.pipe(forward())
    else down.toArray().then((chunks) => forward().end(Buffer.concat(chunks)), ignore)
  }
}

function ignore(): void {}
