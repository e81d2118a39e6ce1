/**
 * The public keys of a token issuer. The server fetches them when a token names an unknown key, so
 * the issuer can change its keys at any time. The limits here bound how often forged tokens with
 * invented keys can make the server ask the issuer.
 */
import { type Clock, GoetheError } from '@goethe/core'
import { BoundedCache } from '@goethe/core/internal/support'
import { watchedFetch } from '@goethe/protocol/fetch'
import { type JWTVerifyGetKey, createRemoteJWKSet, customFetch, errors } from 'jose'
import { RateLimit } from '../limits/rate-limit.js'
import { hashToken } from './tokens.js'

/** How long the server waits for an answer of the issuer. */
const answerTimeoutMs = 5_000

/** How long a key stays valid after the issuer has withdrawn it. */
export const keysMsMax = 10 * 60_000

/** How often the server asks the issuer per minute. */
const fetchesPerMinute = 10

/** How long the server waits before it asks again for a key that the issuer lacked. */
const missingMs = 10_000

/** How many missing keys the server remembers. */
const missingMax = 1_000

export class IssuerKeys {
  readonly #clock: Clock
  readonly #keySet: ReturnType<typeof createRemoteJWKSet>
  readonly #fetchLimit: RateLimit
  readonly #missing = new BoundedCache<true>(missingMax)
  #fetchedAtMs = -Infinity
  #fetching: Promise<void> | undefined

  constructor(url: string, clock: Clock) {
    this.#clock = clock
    this.#fetchLimit = new RateLimit({ count: fetchesPerMinute, intervalMs: 60_000, clock })
    // This class decides when to fetch, not `jose`.
    this.#keySet = createRemoteJWKSet(new URL(url), {
      timeoutDuration: answerTimeoutMs,
      cooldownDuration: Infinity,
      cacheMaxAge: Infinity,
      [customFetch]: watchedFetch((...request) => fetch(...request)),
    })
  }

  /**
   * Returns the key that a token names. Rejects with GOETHE_UNAVAILABLE while the server must not
   * ask the issuer again. Rejects with an error of `jose` if the issuer does not answer or lacks
   * the key.
   */
  readonly find: JWTVerifyGetKey = async (header, token) => {
    if (this.#nowMs() >= this.#fetchedAtMs + keysMsMax) await this.#fetch()
    const id = hashToken(header.kid ?? '')
    let wasAsked = false
    for (;;) {
      try {
        return await this.#keySet(header, token)
      } catch (error) {
        if (!(error instanceof errors.JWKSNoMatchingKey)) throw error
        if (wasAsked) this.#missing.set(id, true, this.#nowMs() + missingMs)
        if (this.#missing.get(id, this.#nowMs()) !== undefined) throw error
      }
      // A request that has already begun may return keys older than this one.
      wasAsked = this.#fetching === undefined
      await this.#fetch()
    }
  }

  #fetch(): Promise<void> {
    if (this.#fetching !== undefined) return this.#fetching
    const retryDelayMs = this.#fetchLimit.take('')
    if (retryDelayMs > 0) return Promise.reject(askedTooOften(retryDelayMs))
    const fetched = this.#keySet.reload().then(() => {
      this.#fetchedAtMs = this.#nowMs()
    })
    this.#fetching = fetched.finally(() => {
      this.#fetching = undefined
    })
    return this.#fetching
  }

  #nowMs(): number {
    return Number(this.#clock.now() / 1_000_000n)
  }
}

/** Clients retry after GOETHE_UNAVAILABLE, which is right because the token may be valid. */
function askedTooOften(retryDelayMs: number): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'The key of this token is unknown, and the server has asked the issuer for new keys too often; retry later',
    { details: { retryDelayMs } },
  )
}
