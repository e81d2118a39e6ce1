/** Opens a connection with the settings of a pool, but outside its limit. */
import { connectMsMax } from '../limits.js'
import type { PostgresConnection } from './pool.js'
import { withFallback } from './preferred-tls.js'
import { skipWaitAtEnd } from './socket.js'

/** What a `Pool` of `pg` makes its connections from. */
export interface Factory {
  readonly Client: new (options: object) => Client
  readonly options: { readonly password?: unknown; onConnect?(client: Client): unknown }
  emit?(event: 'connect', client: Client): unknown
}

export interface Client extends Omit<PostgresConnection, 'release'> {
  connect(): Promise<unknown>
  end(): Promise<unknown>
  unref?(): void
}

const ignore = (): undefined => undefined

/** False for a wrapper that hides the settings of its pool. */
export function isFactory(pool: object): pool is Factory {
  const { Client, options } = pool as Partial<Factory>
  return typeof Client === 'function' && typeof options === 'object'
}

/** The connection does not keep the process alive. */
export function connectBeside(pool: Factory): Promise<Client> {
  return withFallback(pool.Client, () => connectOnce(pool))
}

async function connectOnce({ Client, options }: Factory): Promise<Client> {
  // The password is not enumerable.
  const client = new Client({
    ...options,
    password: options.password,
    connectionTimeoutMillis: connectMsMax,
  })
  client.on?.('error', ignore)
  try {
    await client.connect()
  } catch (error) {
    disconnect(client)
    throw error
  }
  unref(client)
  skipWaitAtEnd(client)
  return client
}

export function disconnect(client: Client): void {
  client.end().catch(ignore)
}

function unref(client: Client): void {
  try {
    client.unref?.()
  } catch {
    // The sockets of Cloudflare Workers lack this method.
  }
}
