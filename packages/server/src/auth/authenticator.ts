/**
 * Identifies callers by bearer token, JSON Web Token or client certificate, as the configuration
 * says.
 *
 * If a caller presents both a token and a certificate, only the token counts. An invalid token is a
 * mistake of the caller, and accepting the certificate instead would hide it.
 */
import { type Clock, GoetheError } from '@goethe/core'
import type { Config } from '../config/config.js'
import { type AuthConfig, isAuthRequired } from '../config/config-auth.js'
import { type CallHeaders, type ClientCertificate, type Identity, everybody } from '../identity.js'
import { Certificates, expiryOf } from './certificates.js'
import { JwtVerifier } from './jwt.js'
import { Tokens } from './tokens.js'

/** Identifies a caller by its credentials. Rejects with GOETHE_UNAUTHENTICATED. */
export type Authenticate = (
  headers: CallHeaders,
  certificate: ClientCertificate | undefined,
) => Promise<Identity>

/**
 * Returns the function that identifies callers. Without authentication settings, every caller has
 * all rights.
 *
 * TLS checks a certificate when a connection is made, but not when its session is resumed. So each
 * call checks here whether the certificate has expired.
 */
export function authenticator(
  auth: AuthConfig,
  clock: Clock,
  { requireClientCert }: Pick<Config['tls'], 'requireClientCert'> = { requireClientCert: false },
): Authenticate {
  const identify = credentialIdentifier(auth, clock)
  if (!requireClientCert) return identify
  return async (headers, certificate) => {
    const certificateExpiresAtMs = certificate && expiryOfValid(certificate, clock)
    const identity = await identify(headers, certificate)
    const { expiresAtMs = Infinity } = identity
    return { ...identity, expiresAtMs: Math.min(expiresAtMs, certificateExpiresAtMs ?? Infinity) }
  }
}

function credentialIdentifier(auth: AuthConfig, clock: Clock): Authenticate {
  if (!isAuthRequired(auth)) return () => Promise.resolve(everybody)
  const certificates = new Certificates(auth.certificates)
  const identifyToken = tokenIdentifier(auth, clock)
  return async ({ authorization }, certificate) => {
    if (authorization !== undefined) return identifyToken(bearerOf(authorization))
    if (certificate === undefined) throw refused(whatToPresent(auth))
    return identifyCertificate(certificates, certificate, clock)
  }
}

function tokenIdentifier(auth: AuthConfig, clock: Clock): (token: string) => Promise<Identity> {
  const tokens = new Tokens(auth.tokens)
  const jwt = auth.jwt === undefined ? undefined : new JwtVerifier(auth.jwt, clock)
  return async (token) => {
    const identity = tokens.find(token)
    if (identity !== undefined) return identity
    if (jwt !== undefined && looksLikeJwt(token)) return jwt.identify(token)
    throw refused('The token is not valid; ask the operator for a valid one')
  }
}

function identifyCertificate(
  certificates: Certificates,
  certificate: ClientCertificate,
  clock: Clock,
): Identity {
  const identity = certificates.find(certificate)
  if (identity !== undefined) {
    return { ...identity, expiresAtMs: expiryOfValid(certificate, clock) }
  }
  throw refused(
    'The subject of the client certificate is unknown (auth.certificates); ask the operator to add it',
  )
}

/** Returns when the certificate expires, in UNIX milliseconds. Throws if it has expired. */
function expiryOfValid(certificate: ClientCertificate, clock: Clock): number {
  const expiresAtMs = expiryOf(certificate)
  if (Number(clock.now() / 1_000_000n) < expiresAtMs) return expiresAtMs
  throw refused('The client certificate has expired; renew it')
}

function bearerOf(authorization: string | readonly string[]): string {
  // With several headers, a caller could show one to a proxy and another one to this server.
  const text = typeof authorization === 'string' ? authorization : ''
  const [, token] = /^bearer +([^\s,]+) *$/i.exec(text) ?? []
  if (token !== undefined) return token
  throw refused("The header 'authorization' must be 'Bearer', a space and one token")
}

function looksLikeJwt(token: string): boolean {
  return /^[\w-]+\.[\w-]+\.[\w-]+$/.test(token)
}

function whatToPresent({ tokens, jwt, certificates }: AuthConfig): string {
  const ways = [
    ...(tokens.length > 0 || jwt !== undefined ? ["a token ('authorization: Bearer …')"] : []),
    ...(certificates.length > 0 ? ['a client certificate'] : []),
  ]
  return `This server requires authentication: pass ${ways.join(' or ')}`
}

function refused(message: string): GoetheError {
  return new GoetheError('GOETHE_UNAUTHENTICATED', message)
}
