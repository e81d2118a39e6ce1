/**
 * Tickets let a web page read for a while without a token. `EventSource` can send no header, and an address
 * ends up in logs, so a ticket may only read, only in some topics, and only for a short time.
 *
 * A ticket is signed and not stored. The members of a cluster derive the key from their shared secret, so
 * that each accepts the tickets of the others. Servers on PostgreSQL find such a secret in the database.
 */
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import { type Clock, GoetheError } from '@goethe/core'
import type { Identity } from '../identity.js'

/** What a ticket says. */
interface Claims {
  /** The name of the caller that got the ticket. */
  readonly by: string
  /** A topic, or a prefix followed by `*`. */
  readonly topics: string
  /** UNIX milliseconds. */
  readonly until: number
}

export class Tickets {
  readonly #clock: Clock
  /** The first one signs; all of them are accepted. */
  readonly #keys: readonly Buffer[]

  /** Without secrets, only this object accepts its tickets. */
  constructor(clock: Clock, secrets: readonly string[] = []) {
    this.#clock = clock
    const keys = secrets.map((secret) => hmac(secret, 'goethe tickets'))
    this.#keys = keys.length > 0 ? keys : [randomBytes(32)]
  }

  issue(claims: Claims): string {
    const text = Buffer.from(JSON.stringify(claims)).toString('base64url')
    return `${text}.${hmac(this.#keys[0]!, text).toString('base64url')}`
  }

  /** Throws GOETHE_UNAUTHENTICATED for a ticket that is wrong or has expired. */
  identify(ticket: string): Identity {
    const [text = '', signature = ''] = ticket.split('.')
    const given = Buffer.from(signature, 'base64url')
    const isSigned = this.#keys.some((key) => {
      const wanted = hmac(key, text)
      return given.length === wanted.length && timingSafeEqual(given, wanted)
    })
    if (!isSigned) throw refused('The ticket is not valid')
    const { by, topics, until } = JSON.parse(Buffer.from(text, 'base64url').toString()) as Claims
    if (until <= Number(this.#clock.now() / 1_000_000n)) throw refused('The ticket has expired')
    return { name: by, grants: [{ topics, rights: ['read'] }], expiresAtMs: until }
  }
}

function hmac(key: string | Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest()
}

function refused(message: string): GoetheError {
  return new GoetheError('GOETHE_UNAUTHENTICATED', `${message}: get another one`)
}
