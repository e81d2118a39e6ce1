/** A TCP proxy in front of a test's server, with the troubles of networks and of poolers. */
import { once } from 'node:events'
import { type AddressInfo, type Server, type Socket, connect, createServer } from 'node:net'

type ServerError = readonly [state: string, message: string]

interface Pair {
  readonly client: Socket
  readonly server: Socket
  /** The sockets whose bytes get lost. */
  readonly lost: Set<Socket>
}

const cancelCode = 80_877_102

export class Proxy {
  /** While this is set, new connections get this error. */
  refusal: ServerError | undefined
  /** False makes it ignore a CancelRequest, as RDS Proxy does. */
  passesCancels = true
  /** So many of the next connections get no answer at all. */
  mutedLogins = 0
  readonly #listener: Server = createServer({ allowHalfOpen: true }, (client) =>
    this.#accept(client),
  )
  readonly #sockets = new Set<Socket>()
  readonly #pairs = new Set<Pair>()
  readonly #target: number

  private constructor(target: number) {
    this.#target = target
  }

  static async start(target: number): Promise<Proxy> {
    const proxy = new Proxy(target)
    await once(proxy.#listener.listen(0, '127.0.0.1'), 'listening')
    return proxy
  }

  get address(): string {
    const { port } = this.#listener.address() as AddressInfo
    return `postgres://postgres@127.0.0.1:${port}/postgres`
  }

  /** The open connections lose all packets from now on, or only those of the server. New ones work. */
  silence(what: 'all' | 'answers' = 'all'): void {
    for (const { client, server, lost } of this.#pairs) {
      lost.add(server)
      if (what === 'all') lost.add(client)
    }
  }

  /** The open connections pass on one byte of the server at a time, until the returned function is called. */
  trickle(): () => void {
    const servers = [...this.#pairs].map(({ server }) => server.pause())
    const timer = setInterval(() => servers.forEach((server) => server.read(1)), 20)
    return () => {
      clearInterval(timer)
      for (const server of servers) server.resume()
    }
  }

  /** Closes the open connections. */
  cut(): void {
    for (const socket of this.#sockets) socket.destroy()
  }

  [Symbol.dispose](): void {
    this.#listener.close()
    this.cut()
  }

  #accept(client: Socket): void {
    // A silent connection does not even confirm its end.
    client.on('end', () => [...this.#pairs].some(({ lost }) => lost.has(client)) || client.end())
    this.#keep(client).once('data', (first: Buffer) => {
      if (first.readInt32BE(4) === cancelCode) {
        if (!this.passesCancels) return void client.end()
      } else if (this.refusal !== undefined) return void client.end(fatal(this.refusal))
      else if (this.mutedLogins > 0) return void this.mutedLogins--
      this.#join(client, first)
    })
  }

  #join(client: Socket, first: Buffer): void {
    const server = this.#keep(connect(this.#target, '127.0.0.1'))
    const pair = { client, server, lost: new Set<Socket>() }
    this.#pairs.add(pair)
    server.write(first)
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      from.on('data', (bytes) => pair.lost.has(from) || to.write(bytes))
      from.on('close', () => pair.lost.has(from) || to.end())
    }
  }

  #keep(socket: Socket): Socket {
    this.#sockets.add(socket)
    return socket.setNoDelay().on('error', () => undefined)
  }
}

/** The message with which a server or a pooler ends a connection. */
function fatal([state, message]: ServerError): Buffer {
  const bytes = Buffer.from(`E....SFATAL\0VFATAL\0C${state}\0M${message}\0\0`)
  bytes.writeInt32BE(bytes.length - 1, 1)
  return bytes
}
