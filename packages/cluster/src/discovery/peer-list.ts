/** Sorts lists of peers, and detects changes. */
import type { Peer } from './discovery.js'

/**
 * Returns the peers sorted by member and address. It lists each member and each unnamed address
 * once. Of a member with two addresses, it keeps the first one that does not terminate.
 */
export function peerList(peers: Iterable<Peer>): readonly Peer[] {
  const byKey = new Map<string, Peer>()
  for (const peer of peers) {
    const key = peer.member ?? ` ${peer.address}`
    const other = byKey.get(key)
    // A member with two addresses has moved to the one that does not terminate.
    if (other === undefined || (other.isTerminating && !peer.isTerminating)) {
      byKey.set(key, peer)
    }
  }
  return [...byKey.entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, peer]) => peer)
}

/** Returns a function that calls `onPeers` only if the list has changed. */
export function onlyNews(
  onPeers: (peers: readonly Peer[]) => void,
): (peers: readonly Peer[]) => void {
  let last: string | undefined
  return (peers) => {
    const text = JSON.stringify(peers)
    if (text === last) return
    last = text
    onPeers(peers)
  }
}

/** Returns `host:port`, with brackets around an IPv6 host. */
export function addressOf(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
