/** Verifies JSON Web Tokens of one issuer with its public keys. */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import { BoundedCache } from '@goethe/core/internal/support'
import { type JWTPayload, errors, jwtVerify } from 'jose'
import { type JwtConfig, authSchemas } from '../config/config-auth.js'
import { type Identity, callerName } from '../identity.js'
import { IssuerKeys, keysMsMax } from './issuer-keys.js'
import { hashToken } from './tokens.js'

/** How many verified tokens the server remembers. */
const verifiedMax = 10_000

/** Bounded because the cost of checking a signature grows with the length of the token. */
const tokenLengthMax = 16 * 1024

/** Identifies callers by JSON Web Token. */
export class JwtVerifier {
  readonly #grantsSchema = authSchemas().claimedGrants
  readonly #config: JwtConfig
  readonly #clock: Clock
  readonly #keys: IssuerKeys
  readonly #verified = new BoundedCache<Identity>(verifiedMax)

  constructor(config: JwtConfig, clock: Clock) {
    this.#config = config
    this.#clock = clock
    this.#keys = new IssuerKeys(config.jwksUrl, clock)
  }

  /**
   * Rejects with GOETHE_UNAUTHENTICATED if the token is not valid now, and with GOETHE_UNAVAILABLE
   * if the issuer's keys are not available.
   */
  async identify(token: string): Promise<Identity> {
    const nowMs = Number(this.#clock.now() / 1_000_000n)
    // The cache uses hashes as keys, so that a copy of the memory contains no usable tokens.
    const key = hashToken(token)
    const known = this.#verified.get(key, nowMs)
    if (known !== undefined) return known
    const payload = await this.#verify(token, nowMs)
    const expiresAtMs = payload.exp! * 1000 + this.#config.clockToleranceMs
    const identity = { ...this.#identityOf(payload), expiresAtMs }
    this.#verified.set(key, identity, Math.min(expiresAtMs, nowMs + keysMsMax))
    return identity
  }

  async #verify(token: string, nowMs: number): Promise<JWTPayload> {
    if (token.length > tokenLengthMax) throw refused('The token is too long')
    const { issuer, audience, algorithms, clockToleranceMs } = this.#config
    try {
      const { payload } = await jwtVerify(token, this.#keys.find, {
        issuer,
        audience,
        algorithms,
        clockTolerance: clockToleranceMs / 1000,
        currentDate: new Date(nowMs),
        // A token that never expires could never be revoked.
        requiredClaims: ['exp'],
      })
      return payload
    } catch (error) {
      throw refusalOf(error, this.#config)
    }
  }

  #identityOf(payload: JWTPayload): Identity {
    const { nameClaim, grantsClaim, grants } = this.#config
    const claimedName = payload[nameClaim]
    if (typeof claimedName !== 'string' || !isName(claimedName)) {
      throw refused(`The token's claim '${nameClaim}' has no name`)
    }
    const name = callerName('jwt', claimedName)
    if (!Object.hasOwn(payload, grantsClaim)) return { name, grants }
    const claimed = this.#grantsSchema.safeParse(payload[grantsClaim])
    if (!claimed.success) {
      throw refused(`The token's claim '${grantsClaim}' is not an array of { topics, rights }`)
    }
    return { name, grants: [...grants, ...claimed.data] }
  }
}

/** False for names that are too long, or have control characters: names are written to logs. */
function isName(name: string): boolean {
  return name.length > 0 && name.length <= 255 && !/[\u0000-\u001f\u007f-\u009f]/.test(name)
}

/**
 * Converts an error of `jose` to one that tells the client what it can correct, and nothing about
 * keys.
 */
function refusalOf(error: unknown, { issuer, audience }: JwtConfig): GoetheError {
  if (isGoetheError(error)) return error
  if (error instanceof errors.JWTExpired)
    return refused('The token has expired; get a new one', error)
  if (error instanceof errors.JWTClaimValidationFailed) {
    // The signature is valid, so the caller may learn which claim is wrong.
    if (error.claim === 'iss') return refused(`The issuer of the token must be ${issuer}`, error)
    if (error.claim === 'aud')
      return refused(`The audience of the token must be ${audience}`, error)
    if (error.claim === 'nbf')
      return refused(
        'The token is not valid yet; wait, or check the clocks of the issuer and the server',
        error,
      )
    return refused(`The token's claim '${error.claim}' is missing or wrong`, error)
  }
  return isAboutToken(error)
    ? refused('The token is not valid; ask the operator for a valid one', error)
    : unavailable(error)
}

function isAboutToken(error: unknown): boolean {
  if (error instanceof errors.JWKSTimeout || error instanceof errors.JWKSInvalid) return false
  // `jose` uses the base class itself for answers of the issuer that contain no keys.
  return error instanceof errors.JOSEError && error.constructor !== errors.JOSEError
}

function refused(message: string, cause?: unknown): GoetheError {
  return new GoetheError('GOETHE_UNAUTHENTICATED', message, { cause })
}

function unavailable(cause: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'The server cannot load the keys of the token issuer at the moment; retry later',
    { cause, details: { retryDelayMs: 1000 } },
  )
}
