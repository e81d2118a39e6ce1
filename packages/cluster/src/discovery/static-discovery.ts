/** Peers from the configuration. Members that were added later may be missing. */
import { type AbortSignalLike, ArgumentError, GoetheError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import type { Discovery, Peer } from './discovery.js'
import { peerList } from './peer-list.js'

export class StaticDiscovery implements Discovery {
  readonly isPartial = true
  readonly #peers: readonly Peer[]
  #closed = false

  /** Each peer is `member=host:port`, or `host:port` to learn the name from the member. */
  constructor(peers: readonly string[]) {
    if (!Array.isArray(peers) || peers.length === 0) {
      throw new ArgumentError(
        `Peers must be a list such as ${example}; got ${describeValue(peers)}`,
      )
    }
    const parsed = peers.map((text: string) => parsePeer(text))
    this.#peers = peerList(parsed)
    if (this.#peers.length === parsed.length) return
    throw new ArgumentError(`Each peer must be named once; got ${peers.join(', ')}`)
  }

  async peers(signal?: AbortSignalLike): Promise<readonly Peer[]> {
    if (signal?.aborted === true) throw abortedError(signal)
    if (this.#closed) throw new GoetheError('GOETHE_CLOSED', 'The discovery is closed')
    return this.#peers
  }

  watch(onPeers: (peers: readonly Peer[]) => void): () => void {
    let isOver = false
    queueMicrotask(() => {
      if (!isOver && !this.#closed) onPeers(this.#peers)
    })
    return () => {
      isOver = true
    }
  }

  async close(): Promise<void> {
    this.#closed = true
  }
}

const example = "'goethe-0=10.0.0.1:1338'"

function parsePeer(text: string): Peer {
  const match = /^(?:([^=\s]+)=)?([^=\s]+:(\d{1,5}))$/.exec(String(text))
  if (match === null || Number(match[3]) > 65_535) {
    throw new ArgumentError(`A peer must be written like ${example}; got ${describeValue(text)}`)
  }
  return { member: match[1], address: match[2]!, isTerminating: false }
}
