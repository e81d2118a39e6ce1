/** The process that has the log open, and serves it to the others. */
import { once } from 'node:events'
import { type Socket, createServer } from 'node:net'
import { join } from 'node:path'
import { type EventLog, GoetheError } from '@goethe/core'
import { type RunningHandlers, waitForHandlers } from '@goethe/core/internal/consumer'
import type { SocketServer, SocketServerOptions } from '@goethe/server'
import { type PinnedDirectory, type SharingLock, lockSharing, openLog } from '@goethe/store'
import { inBackground } from './keep-alive.js'
import { type SharedLogOptions, checkSharedOptions } from './options.js'
import { PointReports, greeting } from './point-reports.js'
import { type SocketPaths, newSocketName, publishSocket, socketNames } from './socket-files.js'
import { warn } from './warn.js'
import { ProvenTokens, removeIfAllowed } from './write-proofs.js'

/** How long a closing owner waits for other processes to receive their responses. */
const answersMs = 2000

/** How an HTTP/2 connection begins (RFC 9113, 3.4). */
const preface = 'PRI'

export class Owner {
  readonly log: EventLog
  readonly socketName = newSocketName()
  readonly #lock: SharingLock
  /**
   * A path that leads to the directory even after it was moved. The names of the socket and of the proof files are
   * random, so they cannot clash with those of another log.
   */
  readonly #address: string
  readonly #served: Omit<SocketServerOptions, 'admits'>
  readonly #listener = createServer((socket) => this.#accept(socket)).unref()
  /** The connections that have sent no request. Each other process keeps one, whose end tells it to take over. */
  readonly #idleSockets = new Set<Socket>()
  /** The connections that carry gRPC or HTTP requests. */
  readonly #requestSockets = new Set<Socket>()
  readonly #reports: PointReports
  #tokens: ProvenTokens | undefined
  #server: Promise<SocketServer> | undefined
  #closing: Promise<void> | undefined

  private constructor(
    log: EventLog,
    lock: SharingLock,
    address: string,
    served: Omit<SocketServerOptions, 'admits'>,
  ) {
    this.log = log
    this.#reports = new PointReports(log)
    this.#lock = lock
    this.#address = address
    this.#served = served
  }

  /**
   * Resolves with undefined if another process that shares the log owns it, or is about to. Rejects as
   * `openLog` does. `accept` rejects if this process must not serve the log that it has found.
   */
  static async open(
    pinned: PinnedDirectory,
    paths: SocketPaths,
    options: SharedLogOptions,
    accept: (log: EventLog) => Promise<void>,
  ): Promise<Owner | undefined> {
    const { isTool, ...ofStore } = options
    const directory = pinned.path
    const address = pinned.pathOf()
    const lock = await lockSharing(directory, { create: options.create ?? true })
    if (lock === undefined) return undefined
    let owner: Owner | undefined
    try {
      const checked = checkSharedOptions(options)
      const clock = inBackground(checked.clock)
      const isAlone = (): boolean => owner === undefined || owner.#idleSockets.size === 0
      // A tool leaves scheduled events waiting while no other process has the log open.
      const holdScheduled = isTool ? isAlone : options.holdScheduled
      pinned.check()
      const log = await openLog(directory, { ...ofStore, clock, holdScheduled })
      owner = new Owner(log, lock, address, {
        directory,
        clock,
        eventBytesMax: checked.eventBytesMax,
      })
      pinned.check()
      await accept(log)
      await owner.#listen(paths)
      return owner
    } catch (error) {
      await owner?.close().catch(() => undefined)
      lock.release()
      throw pinned.explain(error)
    }
  }

  /** Tells the other processes not to take over, because other files have replaced those of the log. */
  reportLoss(): void {
    this.#reports.reportLoss()
  }

  /** Closes the log at once, and lets another process take over after a wait for `handlers`. Idempotent. */
  close(handlers?: RunningHandlers): Promise<void> {
    this.#closing ??= this.#close(handlers)
    return this.#closing
  }

  async #listen(paths: SocketPaths): Promise<void> {
    const { directory } = this.#served
    const address = this.#address
    try {
      for (const stale of socketNames(address)) removeIfAllowed(join(address, stale))
      this.#tokens = new ProvenTokens(address)
      // Without `exclusive`, the primary process of `node:cluster` would listen for its worker.
      this.#listener.listen({ path: paths.pathOf(this.socketName), exclusive: true })
      await once(this.#listener, 'listening')
      publishSocket(address, this.socketName)
    } catch (cause) {
      const message = `The log in ${directory} cannot be shared, because its socket cannot be created: ${(cause as Error).message}`
      throw new GoetheError('GOETHE_INVALID_STORE', message, { cause })
    }
    // A connection that the system cannot accept is tried again by its client.
    this.#listener.on('error', () => undefined)
  }

  /**
   * The first bytes tell what a connection is for: reports of the log's point, gRPC, or else HTTP/1. A point names a
   * state of the log's history, by which the other processes check that the next owner has lost nothing.
   */
  #accept(socket: Socket): void {
    socket.unref()
    socket.on('error', () => undefined)
    socket.once(
      'close',
      () => this.#idleSockets.delete(socket) || this.#requestSockets.delete(socket),
    )
    this.#idleSockets.add(socket)
    let first = Buffer.alloc(0)
    const onReadable = (): void => {
      first = Buffer.concat([first, (socket.read() as Buffer | null) ?? Buffer.alloc(0)])
      const start = first.toString('latin1', 0, preface.length)
      if (start !== greeting && start.length < preface.length) return
      socket.off('readable', onReadable)
      if (start === greeting) return this.#reports.add(socket.resume())
      socket.unshift(first)
      this.#idleSockets.delete(socket)
      this.#requestSockets.add(socket)
      this.#serve(socket, start === preface).catch((error: unknown) => {
        socket.destroy()
        const message = `Other processes cannot use the log in ${this.#served.directory}: ${(error as Error).message}`
        warn(message)
      })
    }
    socket.on('readable', onReadable)
  }

  async #serve(socket: Socket, isGrpc: boolean): Promise<void> {
    // A process that is alone never loads the server.
    const server = await (this.#server ??= this.#startServer())
    if (this.#closing !== undefined || socket.destroyed) socket.destroy()
    else if (isGrpc) server.acceptGrpc(socket)
    else await server.acceptHttp(socket)
  }

  async #startServer(): Promise<SocketServer> {
    const { serveSockets } = await import('@goethe/server')
    // A process proves that it may write the directory by creating a file there, named by the hash of its token.
    const admits = (token: string): boolean => this.#tokens!.admits(token)
    return serveSockets(this.log, { ...this.#served, admits })
  }

  async #close(handlers: RunningHandlers | undefined): Promise<void> {
    this.#listener.close()
    removeIfAllowed(join(this.#address, this.socketName))
    void this.#reports.report().then(() => {
      for (const socket of this.#idleSockets) socket.destroy()
    })
    const stopped = this.#server?.then((server) => server.stop(answersMs)).catch(() => undefined)
    const cutOff = (): void => {
      for (const socket of this.#requestSockets) socket.destroy()
    }
    // The server waits for the end of each connection, which a stopped process never sends.
    const cancel = this.#served.clock.setTimer(cutOff, answersMs)
    try {
      await this.log.close()
    } finally {
      if (handlers !== undefined) await waitForHandlers(handlers, this.#served.clock)
      this.#lock.release()
      await stopped
      cancel()
      cutOff()
    }
  }
}
