import type { DetailedPeerCertificate, PeerCertificate } from 'node:tls'

/** A right of a caller in a topic; 'admin' on `*` also covers operations on the whole log. */
export type Right = 'read' | 'append' | 'consume' | 'admin'

/** Rights in all topics that match a name, or a prefix that ends with `*`. */
export interface Grant {
  topics: string
  rights: readonly Right[]
}

/** The identity of a caller. */
export interface Identity {
  /**
   * Identifies the caller in logs, in rate limits, and when a consumer returns for its deliveries.
   */
  name: string
  grants: readonly Grant[]
  /** Time at which the caller's credential expires, in UNIX milliseconds; undefined for never. */
  expiresAtMs?: number | undefined
}

/** The kind of credential that a caller presented. */
type Credential = 'token' | 'jwt' | 'certificate'

/**
 * Creates the name of a caller, such as 'token:billing'. It includes the kind of credential,
 * because a token issuer and a certificate authority may give the same name to different callers.
 */
export function callerName(credential: Credential, name: string): string {
  return `${credential}:${name}`
}

/** The identity of every caller if authentication is off: it may do everything. */
export const everybody: Identity = {
  name: 'everybody',
  grants: [{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }],
}

/** The server itself, which alone may change its own topics. No credential leads to this object. */
export const serverItself: Identity = { ...everybody }

/** Headers or metadata of a call, names in lower case. */
export type CallHeaders = Readonly<Record<string, string | readonly string[] | undefined>>

/** A certificate that a client presented and that tls.clientCa has signed. */
export type ClientCertificate = PeerCertificate | DetailedPeerCertificate

/**
 * Identifies a caller. Rejects with GOETHE_UNAUTHENTICATED if authentication is required and fails,
 * and with GOETHE_LIMIT after too many failed attempts from the address.
 */
export type Identify = (
  headers: CallHeaders,
  certificate: ClientCertificate | undefined,
  /** Returns the address of the client, without its port. Called only when it is needed. */
  address: () => string,
) => Promise<Identity>
