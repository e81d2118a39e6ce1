/**
 * Finds the events of one topic without waiting, in the block cache or through the store's event index. It serves seeks
 * and short reads. An object serves a single synchronous call, so it sees the log at one moment. Its caller turns an id
 * into a sequence, and then asks for sequences. Those have no gaps, so they prove that nothing is left out. At any
 * doubt, a method returns undefined, and the caller scans instead.
 *
 * The ids of a block are consecutive, unless it was merged from small blocks. A large block has slices, which can be
 * read and verified alone; an edge is the boundary between two of them.
 */
import { Block } from '../../contract/format/block.js'
import { type SliceEdge, readSlice } from '../format/block-slices.js'
import type { TopicState } from '../state/topic-state.js'
import type { IndexedBlock } from '../store/event-index.js'
import { readBlock } from '../store/indexed-reads.js'
import type { Store } from '../store/store.js'
import type { BlockBuffer } from './block-buffer.js'
import type { BlockCache } from './block-cache.js'
import { firstKeptId } from '../state/first-kept-id.js'

/** A stored block: its bytes, or only what the event index knows of it. */
type Stored = Block | IndexedBlock

/** A search by sequence halves its span of ids at least in each third guess. */
const guessesMax = 48

export class TopicWalk {
  readonly state: TopicState
  /** The blocks and slices that came from the store. */
  reads = 0
  readonly #store: Store
  readonly #cache: BlockCache
  readonly #buffer: BlockBuffer | undefined
  /** The last two blocks and slices. A call goes back and forth between both ends of a period, or two neighbours. */
  #near: Stored | undefined
  #earlier: Stored | undefined
  #slice: Block | undefined
  #earlierSlice: Block | undefined

  /** With a buffer, a block that the walk returns may be valid only until its next call. */
  constructor(store: Store, cache: BlockCache, state: TopicState, buffer?: BlockBuffer) {
    this.state = state
    this.#store = store
    this.#cache = cache
    this.#buffer = buffer
  }

  /** The sequence of the first event at or after an id. */
  sequenceFrom(id: bigint): number | undefined {
    return this.#sequenceOf(id, id)
  }

  /** The sequence of the first event after an id. If a block ends with that id, this needs no later one. */
  sequenceAfter(id: bigint): number | undefined {
    return this.#sequenceOf(id + 1n, id)
  }

  /** The id of an event that the topic has. Unless its block is merged, that needs no read. */
  idOf(sequence: number): bigint | undefined {
    const stored = this.#storedWith(sequence)
    if (stored === undefined) return undefined
    if (sequence === stored.lastSequence) return stored.lastId
    if (!stored.isMerged) return stored.lastId - BigInt(stored.lastSequence - sequence)
    const block = this.blockWith(sequence, 1, false)
    return block?.idAt(sequence - block.firstSequence)
  }

  /** A block with an event that the topic has. Of a large one, it reads about `needed` events in the given direction. */
  blockWith(sequence: number, needed: number, reverse: boolean): Block | undefined {
    const stored = this.#storedWith(sequence)
    if (stored === undefined || stored instanceof Block) return stored
    if (!stored.hasSlices) return this.#readWhole(stored)
    if (has(this.#slice, sequence)) return this.#slice
    if (has(this.#earlierSlice, sequence)) return this.#earlierSlice
    if (this.#cache.wantsWhole(this.state)) return this.#readWhole(stored)
    const { lastId, count } = stored
    const at = sequence - (stored.lastSequence - count + 1)
    const from = reverse ? Math.max(at + 1 - needed, 0) : at
    const to = reverse ? at + 1 : Math.min(at + needed, count)
    const index = this.#store.eventIndex!
    const highId = stored.isMerged ? lastId : lastId - BigInt(count - from)
    // `edgeOf` finds the first edge with at least this id and index, or with `true` the last one with at most these.
    const start = index.edgeOf(stored, highId, from, true)
    return this.#readSlice(stored, start, start && index.edgeOf(stored, start.id + 1n, to, false))
  }

  /** `nearId` tells which block to look at. */
  #sequenceOf(id: bigint, nearId: bigint): number | undefined {
    const { state } = this
    if (id > state.lastId) return state.lastSequence + 1
    if (id <= firstKeptId(state)) return state.trimmed.sequence + 1
    const cached = this.#cache.blockAt(state.topic, id)
    const stored = cached === undefined ? this.#lookUp(nearId, false) : this.#remember(cached)
    if (stored === undefined) return undefined
    if (!stored.isMerged)
      return (
        stored.lastSequence +
        1 -
        Math.min(Math.max(Number(stored.lastId - id) + 1, 0), stored.count)
      )
    const block = stored instanceof Block ? stored : this.#blockAt(stored, nearId)
    return block && block.firstSequence + block.indexOf(id)
  }

  /** The part of a merged block that has its first event from an id on. */
  #blockAt(stored: IndexedBlock, id: bigint): Block | undefined {
    if (!stored.hasSlices) return this.#readWhole(stored)
    const slice = this.#slice
    if (slice !== undefined && slice.firstId <= id && id <= slice.lastId) return slice
    if (this.#cache.wantsWhole(this.state)) return this.#readWhole(stored)
    const index = this.#store.eventIndex!
    const end = index.edgeOf(stored, id, 1, false)
    return this.#readSlice(stored, end && index.edgeOf(stored, end.id - 1n, end.index, true), end)
  }

  #storedWith(sequence: number): Stored | undefined {
    const near = this.#near
    if (has(near, sequence)) return near
    if (has(this.#earlier, sequence)) return this.#remember(this.#earlier!)
    const cached = this.#cache.blockWith(this.state.topic, sequence)
    if (cached !== undefined) return this.#remember(cached)
    let found: Stored | undefined
    if (near?.lastSequence === sequence - 1) found = this.#lookUp(near.lastId + 1n, false)
    else if (near !== undefined && near.lastSequence - near.count === sequence)
      found = this.#lookUp(near.lastId - 1n, true)
    else found = this.#search(sequence)
    return has(found, sequence) ? found : undefined
  }

  /** Guesses the id of a sequence by interpolation. */
  #search(sequence: number): Stored | undefined {
    const { state } = this
    let [lowId, low] = [firstKeptId(state), state.trimmed.sequence + 1]
    let [highId, high] = [state.lastId, state.lastSequence]
    for (let guess = 0; guess < guessesMax; guess++) {
      const share = guess % 3 === 2 ? 0.5 : (sequence - low) / Math.max(high - low, 1)
      const step = BigInt(Math.floor(Number(highId - lowId) * share))
      const id = lowId + step < highId ? lowId + step : highId
      let found = this.#lookUp(id, false)
      // The guess may have fallen into a pause, which the next one should leave out.
      if (found !== undefined && found.lastSequence - found.count >= sequence)
        found = this.#lookUp(id - 1n, true)
      if (found === undefined || has(found, sequence)) return found
      // Each guess costs a read if the index lacks the sequences. The time index then needs fewer.
      if (this.reads > 2) break
      if (found.lastSequence < sequence) [lowId, low] = [found.lastId + 1n, found.lastSequence + 1]
      else [highId, high] = [found.lastId, found.lastSequence]
    }
    return undefined
  }

  /** The first block that ends at or after an id, or in reverse at or before it. */
  #lookUp(id: bigint, reverse: boolean): Stored | undefined {
    const found = this.#store.eventIndex?.blockAt(this.state.topic, id, reverse)
    // The index learns of a write before the log does.
    if (!found || found.lastId > this.state.lastId) return undefined
    if (found.lastId === this.#near?.lastId) return this.#near
    if (found.lastId === this.#earlier?.lastId) return this.#remember(this.#earlier)
    this.#remember(found)
    return found.count > 0 ? found : this.#readWhole(found)
  }

  #remember(stored: Stored): Stored {
    if (stored !== this.#near) this.#earlier = this.#near
    return (this.#near = stored)
  }

  /** Reads the block that `#near` stands for. */
  #readWhole(stored: IndexedBlock): Block | undefined {
    const { state } = this
    const cached = this.#cache.blockWith(state.topic, stored.lastSequence)
    if (cached !== undefined) return (this.#near = cached)
    const target = this.#buffer?.lend(stored.length)
    // The block before may lie in the same memory.
    if (target !== undefined) this.#earlier = undefined
    const block = (this.#near = readBlock(this.#store, state.topic, stored, target))
    this.reads++
    // A block with slices is read whole only if the cache has asked for it.
    if (block !== undefined) this.#cache.offer(state, block, stored.hasSlices)
    return block
  }

  #readSlice(
    stored: IndexedBlock,
    start: SliceEdge | undefined,
    end: SliceEdge | undefined,
  ): Block | undefined {
    if (start === undefined || end === undefined) return undefined
    const index = this.#store.eventIndex!
    const firstSequence = stored.lastSequence - stored.count + 1
    this.reads++
    this.#earlierSlice = this.#slice
    return (this.#slice = readSlice(this.state.topic, firstSequence, start, end, (offset, bytes) =>
      index.fill(stored, offset, bytes),
    ))
  }
}

function has(stored: Stored | undefined, sequence: number): boolean {
  if (stored === undefined) return false
  const later = stored.lastSequence - sequence
  return later >= 0 && later < stored.count
}
