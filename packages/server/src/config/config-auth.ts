/** The settings for authentication and rights. The authenticator applies them. */
import { z } from 'zod'
import { durationSchema } from './config-measure.js'
import { isLoopback } from './loopback.js'

const jwtAlgorithms = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
] as const

interface AuthSchemas {
  readonly tokens: z.ZodType<TokenConfig[]>
  readonly jwt: z.ZodType<JwtConfig>
  readonly certificates: z.ZodType<CertificateConfig[]>
  /** The grants in the claim of a JWT. */
  readonly claimedGrants: z.ZodType<JwtConfig['grants']>
}

export function authSchemas(): AuthSchemas {
  const name = z.string().min(1).max(255)

  const right = z.enum(['read', 'append', 'consume', 'admin'])

  const grant = z.strictObject({
    /** A topic, or a prefix that ends with `*`. */
    topics: z.string().min(1),
    rights: z.array(right).min(1),
  })

  /** A caller without grants is authenticated, and may see the status and the metrics. */
  const grants = z.array(grant)

  /** The configuration has only the hash of a token, so nobody who reads it can use the token. */
  const token = z.strictObject({
    name,
    sha256: z
      .string()
      .regex(/^[0-9a-fA-F]{64}$/, 'the SHA-256 of the token, 64 hexadecimal digits'),
    grants,
  })

  const keySetUrl = z.string().refine(isSafeKeySetUrl, {
    error: 'an https:// address, or an http:// address of this machine',
  })

  const jwt = z.strictObject({
    /** Must be the token's `iss`. */
    issuer: z.string().min(1),
    /** Must be in the token's `aud`. */
    audience: z.string().min(1),
    /** URL of the issuer's public keys, a JSON Web Key Set. */
    jwksUrl: keySetUrl,
    /** The claim that names the caller. */
    nameClaim: z.string().min(1).default('sub'),
    /** The claim that holds the grants: an array such as `auth.tokens[].grants`. */
    grantsClaim: z.string().min(1).default('goethe'),
    /** Grants for every caller with a valid token, in addition to those in the claim. */
    grants: z.array(grant).default([]),
    /** Accepted signature algorithms; none uses a shared secret. */
    algorithms: z.array(z.enum(jwtAlgorithms)).min(1).default(['RS256', 'PS256', 'ES256', 'EdDSA']),
    /** Accepted difference between clocks. */
    clockToleranceMs: durationSchema(0, 300_000).default(5_000),
  })

  const certificate = z.strictObject({
    /** The common name of the certificate's subject, or one of its DNS or URI names. */
    subject: name,
    /** The name in logs and metrics. Default: the subject. */
    name: name.optional(),
    grants,
  })

  return {
    tokens: z.array(token),
    jwt,
    certificates: z.array(certificate),
    claimedGrants: jwt.shape.grants,
  }
}

// Written by hand, so that the package's type declarations do not depend on zod.
export interface TokenConfig {
  name: string
  sha256: string
  grants: GrantConfig[]
}

export interface JwtConfig {
  issuer: string
  audience: string
  jwksUrl: string
  nameClaim: string
  grantsClaim: string
  grants: GrantConfig[]
  algorithms: JwtAlgorithm[]
  clockToleranceMs: number
}

export interface CertificateConfig {
  subject: string
  name?: string | undefined
  grants: GrantConfig[]
}

export interface GrantConfig {
  topics: string
  rights: ('read' | 'append' | 'consume' | 'admin')[]
}

type JwtAlgorithm = (typeof jwtAlgorithms)[number]

/** All fields are empty or undefined if authentication is off. */
export interface AuthConfig {
  tokens: TokenConfig[]
  jwt: JwtConfig | undefined
  certificates: CertificateConfig[]
}

/** True if callers must authenticate. */
export function isAuthRequired({ tokens, jwt, certificates }: AuthConfig): boolean {
  return tokens.length > 0 || jwt !== undefined || certificates.length > 0
}

/**
 * True if the keys come over an encrypted connection or from this machine. Otherwise an attacker
 * could replace them.
 */
function isSafeKeySetUrl(text: string): boolean {
  if (!URL.canParse(text)) return false
  const { protocol, hostname } = new URL(text)
  return protocol === 'https:' || (protocol === 'http:' && isLoopback(hostname))
}
