import { portDefault } from './address.js'

/** Why a connection failed. Each reason has its own remedy. */
export type ConnectFailureReason =
  /** The host refused the connection, because nothing listens there. */
  | 'refused'
  /** There is no answer, or none that tells the reason. */
  | 'unreachable'
  /** The server's certificate is for another name, or not signed by a trusted authority. */
  | 'certificate'
  /** The server requires a client certificate, and did not get a valid one. */
  | 'client-certificate'
  /** The server closes a TLS connection at once, as a server without TLS does. */
  | 'plain-text'
  /** The server closes a plain-text connection at once, as a server with TLS does. */
  | 'closed'
  /** Another service answers, perhaps the HTTP port of a Goethe server. */
  | 'not-grpc'

/** The cause of a GOETHE_UNAVAILABLE after a failed connection. */
export class ConnectFailure extends Error {
  readonly reason: ConnectFailureReason

  constructor(message: string, reason: ConnectFailureReason = 'unreachable') {
    super(message)
    this.reason = reason
  }

  /** Finds the reason in the message of grpc-js, which has no error code. */
  static of(details: string, isEncrypted: boolean): ConnectFailure {
    const text = withoutFrame(details)
    if (text === 'Failed to connect' && !isEncrypted) {
      return new ConnectFailure('the connection was closed at once', 'closed')
    }
    return new ConnectFailure(text, reasonOf(text))
  }

  /** True if a retry would fail in the same way, unless the client waits for a server to start. */
  isLasting({ awaitsServer }: { awaitsServer: boolean }): boolean {
    if (this.reason === 'certificate' || this.reason === 'client-certificate') return true
    return !awaitsServer && (this.reason === 'refused' || this.reason === 'not-grpc')
  }

  /** Returns the complete message; `where` lists the addresses that were tried. */
  explain(where: string): string {
    return `${explanations[this.reason](where)} (${this.message})`
  }
}

const explanations: Record<ConnectFailureReason, (where: string) => string> = {
  refused: (where) =>
    `No server listens at ${where}: start one with 'goethe serve', or correct the address`,
  unreachable: (where) =>
    `No Goethe server answers at ${where}: start one with 'goethe serve', or correct the address`,
  certificate: (where) =>
    `The certificate of the server at ${where} is not trusted: pass the CA that signed it, or check ` +
    `that it is for this host name`,
  'client-certificate': (where) =>
    `The server at ${where} requires a client certificate that is signed by a CA that it trusts`,
  'plain-text': (where) =>
    `The server at ${where} does not accept TLS: if it does not use TLS, connect without it, ` +
    `or correct the address`,
  closed: (where) =>
    `The server at ${where} does not accept unencrypted connections: if it uses TLS, connect with it, ` +
    `or correct the address`,
  'not-grpc': (where) =>
    `The address ${where} is not the gRPC port of a Goethe server, which is ${portDefault} by ` +
    `default: correct the address`,
}

/** Removes what grpc-js and OpenSSL add before and after the reason. */
function withoutFrame(details: string): string {
  const text = /Last error: (.*?)(?:\. Resolution note:.*)?$/s.exec(details)?.[1] ?? details
  const [, reason = text] = /SSL routines:[^:]*:([^:]+):/.exec(text) ?? []
  return reason
    .replace(/^Error: /, '')
    .replace(/\s*\(\d{4}-[\dT:.-]+Z\)$/, '')
    // Node.js adds advice about the machine's own certificates, which does not apply here.
    .replace(/; if the root CA is installed locally.*$/, '')
    .trim()
}

function reasonOf(text: string): ConnectFailureReason {
  if (text.includes('ECONNREFUSED')) return 'refused'
  // A TLS alert comes from the other side.
  if (/alert .*(certificate|unknown ca)/i.test(text)) return 'client-certificate'
  if (/wrong version number|packet length too long|before secure TLS/.test(text)) {
    return 'plain-text'
  }
  if (text === 'Protocol error') return 'not-grpc'
  return /certificate|altnames/i.test(text) ? 'certificate' : 'unreachable'
}
