/** A server without ports, for a log that a program has open. The program accepts the connections. */
import type { Socket } from 'node:net'
import { type Clock, type EventLog, GoetheError } from '@goethe/core'
import { defaultConfig } from './config/read-config.js'
import { openConfiguredStore } from './configured-store.js'
import { createGrpc } from './grpc/grpc-server.js'
import { createApp } from './http/http-server.js'
import { type Identify, serverItself } from './identity.js'
import { createLogger } from './observe/log-writer.js'
import { type PartDependencies, startParts } from './server-parts.js'
import { StepStack } from './step-stack.js'

export interface SocketServerOptions {
  readonly directory: string
  readonly eventBytesMax: number
  readonly clock: Clock
  /** Decides whether the caller with this bearer token gets full access to the log. */
  admits(token: string): boolean
}

export interface SocketServer {
  acceptGrpc(socket: Socket): void
  acceptHttp(socket: Socket): Promise<void>
  /** Ends streams, waits this long for other gRPC calls, and closes the log. */
  stop(deadlineMs: number): Promise<void>
}

const mebibyte = 1024 * 1024

export async function serveSockets(
  log: EventLog,
  { directory, eventBytesMax, clock, admits }: SocketServerOptions,
): Promise<SocketServer> {
  // The log itself has no limit for one append, so this one is generous.
  const messageBytesMax = Math.max(256 * mebibyte, eventBytesMax + mebibyte)
  const config = defaultConfig({
    data: directory,
    eventBytesMax,
    'limits.messageBytesMax': messageBytesMax,
    'limits.inFlightBytesPerConnection': messageBytesMax,
    'limits.inFlightBytes': 4 * messageBytesMax,
    // Callers have no addresses that would tell them apart.
    'limits.failedAttemptsPerMinute': 0,
    'disk.reserveBytes': 0,
  })
  const logger = createLogger({ level: 'silent', format: 'json' })
  const steps = new StepStack(logger)
  const identify: Identify = async ({ authorization }) => {
    const token = typeof authorization === 'string' && /^Bearer (\S+)$/.exec(authorization)?.[1]
    if (token && admits(token)) return serverItself
    const message = 'Only processes that can write the directory of the log may use it'
    throw new GoetheError('GOETHE_UNAUTHENTICATED', message)
  }
  const dependencies: PartDependencies = {
    clock,
    logger,
    identify,
    openStore: (parts) => openConfiguredStore({ ...parts, openLog: async () => log }),
  }
  const { context, listeners } = await startParts(config, dependencies, steps)
  const grpc = createGrpc(context)
  // Only the console needs the routes, and they take a while to set up.
  let http: ReturnType<typeof createApp> | undefined
  listeners.push(grpc, { stop: async () => (await http)?.close() })
  return {
    acceptGrpc: grpc.accept,
    async acceptHttp(socket) {
      const app = await (http ??= createApp(context, undefined))
      app.server.emit('connection', socket)
      socket.resume()
    },
    stop: (deadlineMs) => steps.undo(deadlineMs),
  }
}
