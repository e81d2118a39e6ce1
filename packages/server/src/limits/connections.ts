/**
 * Limits the connections of each port and of all ports together. Each connection is an open file,
 * and the log needs open files, too: without them it cannot write.
 *
 * The last tenth of each limit is reserved for new connections. When it is reached, the server
 * closes the oldest connection without an identified caller for each new one.
 */
import type { Server, Socket } from 'node:net'
import type { Clock } from '@goethe/core'
import type { Config } from '../config/config.js'
import type { Logger } from '../observe/log-writer.js'
import type { Metrics, Protocol } from '../observe/metrics.js'

/**
 * How often the server logs refused connections at most. A client that opens too many usually opens
 * many more.
 */
const reportIntervalMs = 60_000

/** The part of all connections that is reserved for new ones. */
const reservedShare = 1 / 10

export interface ConnectionsOptions {
  /** The limit of each port. */
  connectionsMax: Config['limits']['connectionsMax']
  /** The limit of all ports together. Default: only the limits of the ports. */
  totalMax?: number | undefined
  metrics: Pick<Metrics, 'connection' | 'refusedConnection'>
  logger: Logger
  clock: Clock
}

interface Port {
  readonly server: Server
  readonly protocol: Protocol
  count: number
  /** How many connections were closed since the last log message. */
  refused: number
  /** Connections without an identified caller, by their remote address, the oldest first. */
  readonly unidentified: Map<string, Socket>
}

export class Connections {
  readonly #options: ConnectionsOptions
  readonly #totalMax: number
  readonly #ports: Port[] = []

  constructor(options: ConnectionsOptions) {
    this.#options = options
    this.#totalMax = options.totalMax ?? Infinity
  }

  /** Applies the limits to a server, before or after it starts to listen. */
  limit(server: Server, protocol: Protocol): void {
    const port: Port = { server, protocol, count: 0, refused: 0, unidentified: new Map() }
    this.#ports.push(port)
    server.on('connection', (socket: Socket) => {
      this.#add(port, socket)
    })
    // Node.js has closed the connection already, so it cost neither memory nor a handshake.
    server.on('drop', () => {
      this.#report(port)
    })
    this.#share()
  }

  /** Marks the connection with this remote address as one of an identified caller. */
  known(address: string): void {
    for (const { unidentified } of this.#ports) unidentified.delete(address)
  }

  #add(port: Port, socket: Socket): void {
    const { metrics } = this.#options
    const closed = metrics.connection(port.protocol)
    const address = addressOf(socket)
    port.count++
    socket.once('close', () => {
      closed()
      port.count--
      if (port.unidentified.get(address) === socket) port.unidentified.delete(address)
      this.#share()
    })
    this.#makeRoom(port)
    port.unidentified.set(address, socket)
    this.#share()
  }

  /**
   * Closes an old connection without an identified caller to make room for a new one. It is on this
   * port if this port is full, and otherwise on the port with most such connections.
   */
  #makeRoom(port: Port): void {
    const isPortFull = port.count > withoutReserve(this.#options.connectionsMax)
    if (!isPortFull && this.#count <= withoutReserve(this.#totalMax)) return
    const ports = isPortFull ? [port] : this.#ports
    const [fullest] = ports.toSorted(
      (one, other) => other.unidentified.size - one.unidentified.size,
    )
    const [oldest] = fullest!.unidentified
    if (oldest === undefined) return
    const [address, socket] = oldest
    fullest!.unidentified.delete(address)
    socket.destroy()
    this.#report(port)
  }

  get #count(): number {
    return this.#ports.reduce((sum, { count }) => sum + count, 0)
  }

  /** Lets each port use what the others leave of the total. */
  #share(): void {
    const free = this.#totalMax - this.#count
    for (const { server, count } of this.#ports) {
      // Node.js treats 0 as no limit.
      server.maxConnections = Math.max(Math.min(this.#options.connectionsMax, count + free), 1)
    }
  }

  #report(port: Port): void {
    const { metrics, logger, clock, connectionsMax } = this.#options
    const { protocol } = port
    metrics.refusedConnection(protocol)
    if (port.refused++ > 0) return
    logger.warn(
      { protocol, connectionsMax, ...(this.#totalMax < Infinity && { totalMax: this.#totalMax }) },
      'A connection was closed, because the server has reached its maximum of connections ' +
        '(limits.connectionsMax, and the maximum of open files)',
    )
    const report = (): void => {
      const more = port.refused - 1
      port.refused = 0
      if (more > 0) logger.warn({ protocol, refused: more }, 'More connections were closed')
    }
    clock.setTimer(report, reportIntervalMs, 'background')
  }
}

function withoutReserve(max: number): number {
  return max === Infinity ? max : max - Math.floor(max * reservedShare)
}

/** Returns the remote address in the form that grpc-js uses for calls. */
export function addressOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress}:${remotePort}`
}
