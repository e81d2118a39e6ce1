/** Serves the console from the command's own process, for a log that has no server. */
import { once } from 'node:events'
import { type Socket, connect } from 'node:net'
import type { ConsolePort } from '@goethe/shared'
import { startServer } from './directory-openers.js'
import type { LogPlace, PostgresPlace, ServerPlace } from './log-place.js'
import { explainOpening, sharedOptions } from './open-log.js'
import { databaseState, existingLog, toolOptions } from './open-postgres.js'
import { Failure } from '../output/failure.js'

/** Port 0 stands for a free one. */
export async function openLocalConsole(
  place: Exclude<LogPlace, ServerPlace>,
  port: number,
): Promise<ConsolePort> {
  try {
    return await (place.type === 'postgres'
      ? forDatabase(place, port)
      : forDirectory(place.directory, port))
  } catch (cause) {
    const { syscall, code } = cause as NodeJS.ErrnoException
    if (syscall === 'listen') {
      const reason = code === 'EADDRINUSE' ? 'another program uses it' : `the system says ${code}`
      throw new Failure(`The page cannot use port ${port}: ${reason}`, {
        advice: 'Name another port, or leave out --port to get a free one',
        cause,
      })
    }
    if (place.type === 'postgres') throw cause
    return await explainOpening(place.directory, { create: false }, cause)
  }
}

async function forDirectory(directory: string, port: number): Promise<ConsolePort> {
  const { openConsolePort } = await import('@goethe/shared')
  return await openConsolePort(directory, {
    ...sharedOptions({ create: false }),
    port,
  })
}

/** Starts a server that accepts one token, which never leaves this process. */
async function forDatabase(place: PostgresPlace, port: number): Promise<ConsolePort> {
  existingLog(place, await databaseState(place))
  const { defaultConfig, everybody, hashToken, newToken } = await import('@goethe/server')
  const { openGuardedPort } = await import('@goethe/shared')
  const token = newToken()
  const { holdScheduled, retentionIntervalMs } = toolOptions
  const server = await startServer(
    defaultConfig({
      'postgres.url': place.url,
      'postgres.schema': place.schema,
      'postgres.createSchema': false,
      holdScheduled,
      'grpc.port': 0,
      'http.port': 0,
      'auth.tokens': [{ name: 'console', sha256: hashToken(token), grants: everybody.grants }],
      'log.level': 'silent',
    }),
    { postgresOptions: { retentionIntervalMs } },
    {},
  )
  const connectToServer = async (): Promise<Socket> => {
    const socket = connect(server.addresses.http)
    await once(socket, 'connect')
    return socket
  }
  return await openGuardedPort(
    { token: () => token, connect: connectToServer, close: () => server.stop() },
    port,
  )
}
