/**
 * The pool that the log opens for an address. A new connection compiles the routines again, so a quiet process keeps two.
 * A small database needs the others back soon.
 *
 * A kept connection can die in silence, for example while the process is suspended. activity.ts would need seconds to
 * prove that. An idle connection has no statement to lose, so this pool tests it first, and replaces it if in doubt.
 */
import { nextTurn } from '@goethe/core/internal/support'
import type Driver from 'pg'
import type { Pool, PoolClient } from 'pg'
import { answerMsMax, idleConnectionMs, keepAliveMs, keptConnections } from '../limits.js'
import { replaceFirstConnections } from './first-connections.js'
import { clientFor, withFallback } from './preferred-tls.js'
import { skipWaitAtEnd } from './socket.js'
import { within } from './within.js'

/** Without this limit, connections to a host that has vanished would fill the pool for minutes. */
const connectTimeoutMs = 10_000

/** A test waits as long as the last new connection has taken, but at least this. */
const testMsMin = 50

const ignore = (): undefined => undefined

export function ownPool(driver: typeof Driver, address: string, max: number): Pool {
  const Client = clientFor(driver, address)
  const pool = new driver.Pool({
    Client,
    connectionString: address,
    max,
    // An old `pg-pool` ignores this, and closes all idle connections.
    min: Math.min(keptConnections, max),
    connectionTimeoutMillis: connectTimeoutMs,
    idleTimeoutMillis: idleConnectionMs,
    allowExitOnIdle: true,
    keepAlive: true,
    keepAliveInitialDelayMillis: keepAliveMs,
    fallback_application_name: 'goethe',
  })
  pool.on('connect', skipWaitAtEnd)
  // The monotonic clock may stop while a machine is suspended.
  const idleSinceMs = new WeakMap<PoolClient, number>()
  pool.on('release', (_, client) => idleSinceMs.set(client, Date.now()))
  const connectOnce = pool.connect.bind(pool)
  // If the server refuses TLS, and nobody has asked for it, `withFallback` connects again in plain text.
  const connect = (): Promise<PoolClient> => withFallback(Client, () => connectOnce())
  // The first connections keep the memory of routines that only the opening needs, so they are replaced once.
  replaceFirstConnections(pool, {
    take: () => connectOnce(),
    withFallback: (open) => withFallback(Client, open),
    putBack(client) {
      const sinceMs = idleSinceMs.get(client) ?? Date.now()
      client.release()
      idleSinceMs.set(client, sinceMs)
    },
  })
  const connectTested = withTests(connect, idleSinceMs)
  // The pool's own `query` passes a callback.
  return Object.assign(pool, {
    connect: (callback?: Parameters<Pool['connect']>[0]) =>
      callback
        ? void connect().then(
            (client) => callback(undefined, client, client.release),
            (error: Error) => callback(error, undefined, ignore),
          )
        : connectTested(),
  })
}

function withTests(
  connect: () => Promise<PoolClient>,
  idleSinceMs: WeakMap<PoolClient, number>,
): () => Promise<PoolClient> {
  let testMs = testMsMin
  return async () => {
    // Idle connections usually die together, so one failed test counts for all.
    for (let hasFailed = false; ; hasFailed = true) {
      const askedAtMs = Date.now()
      const client = await connect()
      const sinceMs = idleSinceMs.get(client)
      if (sinceMs === undefined)
        testMs = Math.min(Math.max(Date.now() - askedAtMs, testMsMin), answerMsMax)
      if (sinceMs === undefined || askedAtMs - sinceMs < idleConnectionMs) return client
      if (!hasFailed && (await answers(client, testMs))) return client
      // `true` closes the connection.
      client.release(true)
    }
  }
}

async function answers(client: PoolClient, timeoutMs: number): Promise<boolean> {
  let hasAnswered = false
  client.on('error', ignore)
  await within(
    timeoutMs,
    client.query('select').then(() => (hasAnswered = true), ignore),
  )
  // If the process has stood still, it reads its sockets only after its timers.
  if (!hasAnswered) await nextTurn()
  if (hasAnswered) client.off('error', ignore)
  return hasAnswered
}
