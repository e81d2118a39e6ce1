/** Lets the application say who the caller of a mounted handler is. */
import type { Clock } from '@goethe/core'
import { authSchemas } from '../config/config-auth.js'
import { type Grant, type Identity, everybody } from '../identity.js'
import type { Logger } from '../observe/log-writer.js'

/** A caller with some rights. */
export interface Caller {
  /** Callers with the same name share their rate limit, and may continue each other's workers. */
  readonly name: string
  readonly grants: readonly Grant[]
}

type Verdict = boolean | Caller | null | undefined

/** `true` gives all rights, and a `Caller` some. Any other value, or an error, gives none. */
export type Authorize<Request> = (request: Request) => Verdict | PromiseLike<Verdict>

/**
 * A stream ends after this time, and its client comes back through the application's login. A second call of
 * `authorize` would not notice a logout, because the old request keeps its session.
 */
const admittedMs = 5 * 60_000

/** The returned function resolves to undefined for a refused caller, and never rejects. */
export function applicationCallers<Request>(
  authorize: Authorize<Request>,
  { clock, logger }: { clock: Clock; logger: Logger },
): (request: Request) => Promise<Identity | undefined> {
  const { claimedGrants } = authSchemas()
  return async (request) => {
    try {
      const verdict = await authorize(request)
      if (!verdict) return undefined
      const { name, grants } = verdict === true ? { ...everybody, name: 'application' } : verdict
      // The schema has a default, with which any user object that has a name would pass.
      const { data } = claimedGrants.safeParse(grants ?? null)
      if (typeof name === 'string' && name !== '' && data !== undefined)
        return { name, grants: data, expiresAtMs: Number(clock.now() / 1_000_000n) + admittedMs }
      logger.warn(
        "A request was refused, because 'authorize' must return true, false or an object such as " +
          "{ name: 'lotte', grants: [{ topics: 'orders*', rights: ['read', 'append', 'consume', 'admin'] }] }",
      )
    } catch (error) {
      logger.warn({ error }, "A request was refused, because 'authorize' has thrown an error")
    }
    return undefined
  }
}
