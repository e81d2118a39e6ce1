/** The conformance suite: what every discovery must do, whatever its source. */
import assert from 'node:assert/strict'
import type { TestFunctions } from '@goethe/core/conformance'
import type { Discovery, Peer } from '../src/discovery/discovery.js'

/** A discovery, and control over its source. */
interface DiscoverySubject {
  discovery: Discovery
  /** The peers at the start, in any order. */
  initial: readonly Peer[]
  /** Changes the peers, and returns the new ones. Absent if the source never changes. */
  change?: (() => Promise<readonly Peer[]>) | undefined
  /** Makes the source unavailable until `heal`. Absent if there is no remote source. */
  fail?: (() => Promise<void>) | undefined
  heal?: (() => void) | undefined
  close(): Promise<void>
}

interface DiscoveryConformanceOptions extends TestFunctions {
  /** Names the discovery under test. */
  name: string
  start(): Promise<DiscoverySubject>
  /** False for a source that never changes and is always available. */
  isLive: boolean
}

export function discoveryConformance(options: DiscoveryConformanceOptions): void {
  const { name, start, isLive, describe, it } = options
  const test = (title: string, body: (subject: DiscoverySubject) => Promise<void>): void => {
    it(title, async () => {
      const subject = await start()
      try {
        await body(subject)
      } finally {
        await subject.discovery.close()
        await subject.close()
      }
    })
  }

  describe(name, () => {
    test('returns all peers, sorted', async ({ discovery, initial }) => {
      assert.deepEqual(await discovery.peers(), sorted(initial))
    })

    test('calls a watcher with all peers once they are known', async (subject) => {
      const watched = new WatchedPeers(subject.discovery)
      assert.deepEqual(await watched.next(), sorted(subject.initial))
    })

    test('does not call a watcher that was stopped', async ({ discovery, initial }) => {
      const ended = new WatchedPeers(discovery)
      ended.stop()
      const watched = new WatchedPeers(discovery)
      assert.deepEqual(await watched.next(), sorted(initial))
      assert.equal(ended.lists.length, 0)
    })

    test('rejects a call whose signal has fired', async ({ discovery }) => {
      await assert.rejects(discovery.peers(AbortSignal.abort()), { code: 'GOETHE_ABORTED' })
    })

    test('rejects calls and calls no watcher after close', async ({ discovery }) => {
      const watched = new WatchedPeers(discovery)
      await discovery.close()
      await assert.rejects(discovery.peers(), { code: 'GOETHE_CLOSED' })
      assert.equal(watched.lists.length, 0)
      await discovery.close()
    })

    if (!isLive) return

    test('calls a watcher with the new peers after a change', async (subject) => {
      const watched = new WatchedPeers(subject.discovery)
      await watched.next()
      const changed = await subject.change!()
      assert.deepEqual(await watched.next(), sorted(changed))
      assert.deepEqual(await subject.discovery.peers(), sorted(changed))
    })

    test('rejects while the source is unavailable; a watch continues after it', async (subject) => {
      const watched = new WatchedPeers(subject.discovery)
      await watched.next()
      await subject.fail!()
      await assert.rejects(subject.discovery.peers(), { code: 'GOETHE_UNAVAILABLE' })
      subject.heal!()
      const changed = await subject.change!()
      assert.deepEqual(await watched.next(), sorted(changed))
      assert.equal(watched.lists.length, 2)
    })
  })
}

/** Sorts peers in the order that discoveries guarantee. */
function sorted(peers: readonly Peer[]): readonly Peer[] {
  const key = ({ member, address }: Peer): string => `${member ?? ''} ${address}`
  return [...peers].sort((a, b) => (key(a) < key(b) ? -1 : 1))
}

class WatchedPeers {
  readonly stop: () => void
  readonly lists: (readonly Peer[])[] = []
  #taken = 0
  #onList: (() => void) | undefined

  constructor(discovery: Discovery) {
    this.stop = discovery.watch((peers) => {
      this.lists.push(peers)
      this.#onList?.()
    })
  }

  /** Returns the next list that this method has not returned yet. */
  async next(): Promise<readonly Peer[]> {
    while (this.lists.length === this.#taken) {
      await new Promise<void>((resolve) => {
        this.#onList = resolve
      })
    }
    return this.lists[this.#taken++]!
  }
}
