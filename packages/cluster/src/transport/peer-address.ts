/** The address of a member: `host:port`, with brackets around an IPv6 host. */
import { ArgumentError } from '@goethe/core'

interface PeerAddress {
  readonly host: string
  readonly port: number
}

/** Returns true if `parsePeerAddress` accepts the address. */
export function isPeerAddress(address: string): boolean {
  try {
    parsePeerAddress(address)
    return true
  } catch {
    return false
  }
}

/** Throws ArgumentError. */
export function parsePeerAddress(address: string): PeerAddress {
  const match = /^(?:\[([0-9a-fA-F:.%\w]+)\]|([^:[\]\s/]+)):(\d{1,5})$/.exec(address)
  const port = Number(match?.[3])
  if (match === null || port > 65_535) {
    throw new ArgumentError(`The address of a member must be 'host:port'; got '${address}'`)
  }
  return { host: (match[1] ?? match[2])!, port }
}

/**
 * Returns the address at which others reach a member. If it listens on all interfaces, this is the
 * host of the address for clients.
 */
export function reachedAt(host: string, port: number, clientAddress: string): string {
  const isAny = host === '0.0.0.0' || host === '::'
  if (isAny) return `${clientAddress.replace(/:\d+$/, '')}:${port}`
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
