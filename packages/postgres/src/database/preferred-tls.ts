/**
 * If nobody has chosen, psql tries TLS first, without a check of the certificate, and then plain text. `pg` has no such
 * mode, and a client of it connects only once. So a client of this class tries TLS, and `withFallback` asks for another one.
 */
import type Driver from 'pg'
import type { Client, ClientConfig } from 'pg'
import { messageOf, sqlStateOf } from './failures.js'

type Fallback = <Result>(connect: () => Promise<Result>) => Promise<Result>

/** The class of the clients for one address. Create each of them within `withFallback`. */
export function clientFor(driver: typeof Driver, address: string): typeof Client {
  const isChosen =
    /[?&]ssl\w*=/.test(address) || globalThis.process?.env?.['PGSSLMODE'] || driver.defaults.ssl
  if (isChosen) return driver.Client
  // A pool may create the client for a request later, and give it to another request. So this is a count, and no argument.
  let fallbacks = 0
  return class extends driver.Client {
    static readonly withFallback: Fallback = (connect) =>
      connect().catch(async (first: unknown) => {
        if (!refusesTls(first)) throw first
        fallbacks++
        try {
          return await connect()
        } catch (second) {
          // If the server takes only TLS, the first error tells what is wrong with the login.
          throw isUnauthorized(first) && isUnauthorized(second) ? first : second
        } finally {
          fallbacks--
        }
      })

    constructor(config?: string | ClientConfig) {
      const ssl = fallbacks === 0 && { rejectUnauthorized: false }
      super({ ...(config as ClientConfig), ssl })
    }
  }
}

/** Runs `connect`, which creates a client of this class. If the server refuses TLS, it runs again with plain text. */
export function withFallback<Result>(
  ClientClass: object,
  connect: () => Promise<Result>,
): Promise<Result> {
  return (ClientClass as { withFallback?: Fallback }).withFallback?.(connect) ?? connect()
}

/** A wrong password is no reason to send it again in plain text, and neither is a server that is away. */
function refusesTls(error: unknown): boolean {
  const { code } = Object(error) as { code?: unknown }
  return (
    isUnauthorized(error) ||
    /^(ERR_SSL_|EPROTO$)/.test(String(code)) ||
    /does not support SSL|error establishing an SSL connection/.test(messageOf(error))
  )
}

/** `pg_hba.conf` has no entry for the connection, as with `hostnossl`, or the role does not exist. */
function isUnauthorized(error: unknown): boolean {
  return sqlStateOf(error) === '28000'
}
