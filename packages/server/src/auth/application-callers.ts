/** Lets the application say who the caller of a mounted handler is. */
import type { Clock } from '@goethe/core'
import { authSchemas } from '../config/config-auth.js'
import { type Grant, type Identity, type Right, everybody } from '../identity.js'
import type { Logger } from '../observe/log-writer.js'

/** A caller with some rights. */
export interface Caller {
  /** Callers with the same name share their rate limit, and may continue each other's workers. */
  readonly name: string
  readonly grants: readonly CallerGrant[]
}

/** What a caller of `authorize` may do with some topics. */
export interface CallerGrant {
  /** A topic, which must not end with `*`, or all topics with a prefix. The empty prefix covers the whole log. */
  topics: string | { readonly prefix: string }
  rights: readonly Right[]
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
      const expiresAtMs = Number(clock.now() / 1_000_000n) + admittedMs
      if (verdict === true) return { ...everybody, name: 'application', expiresAtMs }
      const { name, grants } = verdict
      if (Array.isArray(grants) && grants.some(endsWithStar)) {
        logger.warn(
          "A request was refused, because 'authorize' has granted a topic that ends with '*'. For all topics with " +
            "a prefix, write topics: { prefix: 'orders' }, and for the whole log, topics: { prefix: '' }",
        )
        return undefined
      }
      // The schema has a default, with which any user object that has a name would pass.
      const { data } = claimedGrants.safeParse(
        Array.isArray(grants) ? grants.map(withPattern) : null,
      )
      if (typeof name === 'string' && name !== '' && data !== undefined)
        return { name, grants: data, expiresAtMs }
      logger.warn(
        "A request was refused, because 'authorize' must return true, false or an object such as " +
          "{ name: 'lotte', grants: [{ topics: { prefix: 'orders' }, rights: ['read', 'append', 'consume', 'admin'] }] }",
      )
    } catch (error) {
      logger.warn({ error }, "A request was refused, because 'authorize' has thrown an error")
    }
    return undefined
  }
}

/** The server would take such a name for a prefix, and a user may have chosen it. */
function endsWithStar(grant: CallerGrant | undefined): boolean {
  return typeof grant?.topics === 'string' && grant.topics.endsWith('*')
}

/** Writes a prefix as the settings do. It leaves a malformed grant as it is, for the schema to refuse. */
function withPattern(grant: CallerGrant): Grant | CallerGrant {
  const { prefix, ...others } = Object(grant?.topics) as { prefix?: unknown }
  const isPrefix = typeof prefix === 'string' && Object.keys(others).length === 0
  return isPrefix ? { ...grant, topics: `${prefix}*` } : grant
}
