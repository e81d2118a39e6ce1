/**
 * Limits failed authentication attempts by address. Callers with valid credentials are not affected
 * by others at the same address, because all callers behind a proxy share one.
 */
import { isIPv6 } from 'node:net'
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import type { Config } from '../config/config.js'
import { RateLimit } from '../limits/rate-limit.js'
import type { Identify } from '../identity.js'

/**
 * Returns an `Identify` that rejects with GOETHE_LIMIT if an address fails more often than
 * `limits.failedAttemptsPerMinute`.
 */
export function limitFailedAttempts(
  identify: Identify,
  { failedAttemptsPerMinute }: Config['limits'],
  clock: Clock,
): Identify {
  if (failedAttemptsPerMinute === 0) return identify
  const attempts = new RateLimit({ count: failedAttemptsPerMinute, intervalMs: 60_000, clock })
  return (headers, certificate, address) =>
    identify(headers, certificate, address).catch((error: unknown) => {
      if (!isGoetheError(error, 'GOETHE_UNAUTHENTICATED')) throw error
      const network = networkOf(address())
      const retryDelayMs = attempts.take(network)
      if (retryDelayMs === 0) throw error
      throw new GoetheError(
        'GOETHE_LIMIT',
        `Too many failed logins from ${network}: more than ${failedAttemptsPerMinute} ` +
          `in a minute had credentials that are not known (limits.failedAttemptsPerMinute); retry later. ${error.message}`,
        { cause: error, details: { retryDelayMs } },
      )
    })
}

/**
 * Returns the network of an address. The 2^64 IPv6 addresses of one network count as one, because a
 * single caller can use all of them.
 */
export function networkOf(address: string): string {
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address)
  if (mapped !== null) return mapped[1]!
  const [plain = ''] = address.split('%')
  if (!isIPv6(plain)) return address
  const [head = '', tail = ''] = plain.split('::')
  const groupsOf = (text: string): string[] => (text === '' ? [] : text.split(':'))
  const [first, last] = [groupsOf(head), groupsOf(tail)]
  const missing = Math.max(8 - first.length - last.length, 0)
  const groups = [...first, ...new Array<string>(missing).fill('0'), ...last]
  return `${groups.slice(0, 4).join(':').toLowerCase()}::/64`
}
