/** PostgreSQL's CancelRequest, which needs no login and no connection of a pool. `pg` has no public method for it. */
import type { PostgresConnection } from './pool.js'

/** What a client of `pg` knows about its session. */
interface Session {
  readonly host?: string
  readonly port?: number
  readonly processID?: unknown
  readonly secretKey?: unknown
  readonly connection?: { readonly stream?: { remoteAddress?: string; remotePort?: number } }
}

const cancelCode = 80_877_102

/** pgbouncer drops a request whose sender leaves before it has been passed on, so the server closes the socket first. */
const socketMsMax = 10_000

/** Asks the server to cancel the statement of a connection. Returns false if the driver does not show how to do that. */
export function requestCancel(connection: PostgresConnection): boolean {
  const session = connection as Session
  const { processID, secretKey } = session
  const address = addressOf(session)
  // An import would break bundles for runtimes that have no sockets.
  const net = globalThis.process?.getBuiltinModule?.('node:net')
  if (typeof processID !== 'number' || typeof secretKey !== 'number' || !address || !net)
    return false
  const request = Buffer.alloc(16)
  for (const [index, value] of [request.length, cancelCode, processID, secretKey].entries())
    request.writeInt32BE(value, 4 * index)
  const socket = net.connect({ ...address, timeout: socketMsMax })
  socket.on('error', () => undefined).on('timeout', () => socket.destroy())
  socket.resume().unref().write(request)
  return true
}

/** The name of the host may lead to another server by now, and a connector of a cloud brings a socket of its own. */
function addressOf({
  host,
  port,
  connection,
}: Session): { path: string } | { host: string; port: number } | undefined {
  const { remoteAddress, remotePort } = connection?.stream ?? {}
  if (remoteAddress === undefined)
    return host?.startsWith('/') ? { path: `${host}/.s.PGSQL.${port}` } : undefined
  return port !== undefined && remotePort === port ? { host: remoteAddress, port } : undefined
}
