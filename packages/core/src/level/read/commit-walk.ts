/**
 * Fills a page (a short, synchronous read) of the whole log, or of many topics. An entry of the `commits` sublevel has
 * the names of one commit's blocks: their topics and last ids. The store's event index leads to those entries, and so
 * to the next blocks. The entries and the index must agree on each block, so a missing one of either kind makes the
 * page fail.
 *
 * A method that gives up returns false or undefined, and the caller then scans. A result of null means that there is
 * certainly no such entry or block.
 *
 * No event of a commit is above its entry's key. The last argument of `blockAt` and `commitAt` makes them search
 * backwards. The index of releases up to 0.13 knows no commits (`hasCommits`), so the walk guesses their keys from the
 * blocks.
 */
import type { Block } from '../../contract/format/block.js'
import type { CommitNames } from '../format/commit-names.js'
import { guessCommit } from './guessed-commits.js'
import { type TopicFilter, matches } from '../state/recent.js'
import type { EventIndex, IndexedBlock, IndexedValue } from '../store/event-index.js'
import { readBlock, readCommit } from '../store/indexed-reads.js'
import type { Store } from '../store/store.js'
import { pageTopicsMax, shortReadBlocksMax, smallBlockBytes } from './tuning.js'
import type { BlockCache } from './block-cache.js'
import type { Page } from './page.js'

/** To read an entry costs about as much as to pass so many of its names. */
const namesPerEntry = 4

export class CommitWalk {
  readonly #store: Store
  readonly #index: EventIndex
  readonly #cache: BlockCache
  readonly #page: Page
  readonly #filter: TopicFilter
  /** The entries that it has read, and the blocks of other topics that it has passed, in units of the latter. */
  #cost = 0
  /** The block that has led to the last entry. A forward page begins with it. */
  #first: IndexedBlock | null | undefined

  constructor(store: Store, cache: BlockCache, page: Page, filter: TopicFilter) {
    this.#store = store
    this.#cache = cache
    this.#index = store.eventIndex!
    this.#page = page
    this.#filter = filter
  }

  /** Adds the events from an id on. `lastId` is that of the log. */
  addFrom(id: bigint, lastId: bigint): boolean {
    const page = this.#page
    for (let from = id; page.left > 0 && from <= lastId && !page.endsBefore(from);) {
      const names = this.#commitAt(from, lastId)
      if (!names) return names === null
      if (!this.#add(names, from, names.id + 1n)) return false
      from = names.id + 1n
    }
    return true
  }

  /** Adds the events up to an id, in reverse. */
  addUpTo(id: bigint, lastId: bigint): boolean {
    const [page, index] = [this.#page, this.#index]
    let from = id < lastId ? id : lastId
    for (let names = this.#commitAt(from, lastId); names !== undefined;) {
      const block = index.blockAt(undefined, names ? names.lastIdAt(0) - 1n : from, true)
      const commit = index.hasCommits ? index.commitAt(names ? names.id - 1n : from, true) : block
      if (block === undefined || commit === undefined) return false
      const end = commit?.lastId ?? 0n
      if (block !== null && block.lastId > end) return false
      if (names !== null && end < from && !this.#add(names, from, end)) return false
      if (end < from) from = end
      if (commit === null || page.left === 0 || page.endsBefore(from)) return true
      names = this.#read(commit, block)
    }
    return false
  }

  /** The first entry with a key from this id on; null if there is none. */
  #commitAt(id: bigint, lastId: bigint): CommitNames | null | undefined {
    const index = this.#index
    const block = (this.#first = index.blockAt(undefined, id, false))
    const commit = index.hasCommits ? index.commitAt(id, false) : block
    if (block === undefined || commit === undefined) return undefined
    if (commit === null) return block === null ? null : undefined
    const names = this.#read(commit, block)
    // The index learns of a write before the log does.
    if (names === undefined || names.id > lastId) return undefined
    const at = names.indexOf(id)
    // A trim may have taken the last blocks of the entry.
    if (at === names.count) return block === null || block.lastId > names.id ? names : undefined
    return names.lastIdAt(at) === block?.lastId ? names : undefined
  }

  #read(commit: IndexedValue, block: IndexedBlock | null): CommitNames | undefined {
    const store = this.#store
    return this.#index.hasCommits ? readCommit(store, commit) : guessCommit(store, block!)
  }

  /** Adds the events of an entry from an id on. They end before the id `end`. */
  #add(names: CommitNames, id: bigint, end: bigint): boolean {
    const page = this.#page
    const { reverse } = page.read
    if (!this.#spend(namesPerEntry)) return false
    if (names.hasMerged) return this.#addMerged(names, id, end)
    const first = reverse ? Math.min(names.indexOf(id), names.count - 1) : names.indexOf(id)
    for (let at = first, from = id; at >= 0 && at < names.count; at += reverse ? -1 : 1) {
      if (page.left === 0 || page.endsBefore(from)) break
      const lastId = names.lastIdAt(at)
      const behind = !reverse ? lastId + 1n : at > 0 ? names.lastIdAt(at - 1) : end
      const topic = names.topicAt(at)
      if (!matches(this.#filter, topic)) {
        if (!this.#spend(1)) return false
      } else if (!this.#addBlock(topic, lastId, from, behind)) return false
      from = behind
    }
    return true
  }

  #addBlock(topic: string, lastId: bigint, from: bigint, end: bigint): boolean {
    const page = this.#page
    const block = this.#singleEventBlock(topic, lastId)
    if (block === null) return page.addTopics([topic], from, end)
    if (block === undefined || page.left > shortReadBlocksMax) return false
    const isWithin = !page.endsBefore(lastId) && (!page.read.reverse || lastId <= from)
    return !isWithin || page.addSingleEvent(block)
  }

  /** The block that ends with this id; null if it has several events. */
  #singleEventBlock(topic: string, lastId: bigint): Block | null | undefined {
    const cached = this.#cache.blockEndingAt(lastId)
    if (cached?.count === 1 && cached.topic === topic) return cached
    const found =
      this.#first?.lastId === lastId ? this.#first : this.#index.blockAt(undefined, lastId, false)
    if (found?.lastId !== lastId || found.isMerged) return undefined
    // A count of 0 means that the index does not know the block's events.
    if (found.count > 1 || (found.count === 0 && found.length > smallBlockBytes)) return null
    const block = readBlock(this.#store, topic, found)
    if (block?.count !== 1) return block && null
    this.#cache.offer(undefined, block)
    return block
  }

  /** The ids of merged blocks interleave, so the page must merge the topics of such an entry. */
  #addMerged(names: CommitNames, id: bigint, end: bigint): boolean {
    const topics = new Set<string>()
    for (let at = this.#page.read.reverse ? 0 : names.indexOf(id); at < names.count; at++) {
      const topic = names.topicAt(at)
      if (matches(this.#filter, topic)) topics.add(topic)
    }
    if (topics.size > pageTopicsMax || !this.#spend(names.count - topics.size)) return false
    return this.#page.addTopics([...topics], id, end)
  }

  /** Returns false once an iterator is faster. */
  #spend(cost: number): boolean {
    return (this.#cost += cost) <= namesPerEntry * (shortReadBlocksMax + 1)
  }
}
