/** Identifies callers by the certificate of their connection. */
import type { CertificateConfig } from '../config/config-auth.js'
import { type ClientCertificate, type Identity, callerName } from '../identity.js'

/**
 * Finds the caller that a certificate belongs to. TLS has checked that its authority is trusted.
 */
export class Certificates {
  readonly #known: readonly { subject: string; identity: Identity }[]

  constructor(certificates: readonly CertificateConfig[]) {
    this.#known = certificates.map(({ subject, name = subject, grants }) => ({
      subject,
      identity: { name: callerName('certificate', name), grants },
    }))
  }

  /** If the certificate has several known names, the first one in the configuration counts. */
  find(certificate: ClientCertificate): Identity | undefined {
    const names = namesOf(certificate)
    return this.#known.find(({ subject }) => names.has(subject))?.identity
  }
}

/** Returns when the certificate expires, in UNIX milliseconds. */
export function expiryOf({ valid_to: text }: Pick<ClientCertificate, 'valid_to'>): number {
  const expiresAtMs = Date.parse(text)
  // Without this, a certificate with an unreadable date would never expire.
  return Number.isNaN(expiresAtMs) ? 0 : expiresAtMs
}

/** Returns the common names, and the alternative names of the types DNS and URI. */
export function namesOf({
  subject,
  subjectaltname,
}: Pick<ClientCertificate, 'subject' | 'subjectaltname'>): Set<string> {
  // A subject may have several common names, although the types say otherwise.
  const common = (subject as { CN?: string | string[] } | undefined)?.CN ?? []
  return new Set([
    ...(typeof common === 'string' ? [common] : common),
    ...alternatives(subjectaltname),
  ])
}

/**
 * Parses `DNS:a, URI:"b, DNS:c"`. A name that contains a comma is in quotes, and must count as one
 * name: otherwise, somebody who can choose one name in a certificate could add any other.
 */
function alternatives(text: string | undefined): string[] {
  if (text === undefined) return []
  const names: string[] = []
  const part = /([^:,"]+):("(?:[^"\\]|\\.)*"|[^",]*)(?:, |$)/gy
  while (part.lastIndex < text.length) {
    const match = part.exec(text)
    // The format is not the expected one, so none of the names can be trusted.
    if (match === null) return []
    const [, kind, value] = match as unknown as [string, string, string]
    if (kind !== 'DNS' && kind !== 'URI') continue
    names.push(value.startsWith('"') ? (JSON.parse(value) as string) : value)
  }
  return names
}
