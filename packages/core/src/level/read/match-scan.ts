/**
 * Reads the blocks that may have an event that matches a query, in the order of the log or in reverse. The label index,
 * the log's index of types and tags, tells which ones; readers then filter their events.
 *
 * The index returns spans. Most are a single block, which this scan fetches by its key. For a frequent label, a span is
 * a whole range of the log, which another scan reads.
 */
import { beyondAllIds } from '../../contract/arguments/position.js'
import { BlockRange } from '../../contract/format/block-range.js'
import type { BlockSpan, LabelSearch } from '../labels/label-search.js'
import { trailingId } from '../store/keyspace.js'
import { matchedBlocksAtATime } from './tuning.js'
import type { TopicFilter } from '../state/recent.js'
import type { Store } from '../store/store.js'
import type { TopicStates } from '../state/topic-state.js'
import { labelledBlocks } from './labelled-blocks.js'
import { type SearchCost, passedHitBytes } from './search-cost.js'
import { firstKeptId } from '../state/first-kept-id.js'
import type { BlockScan } from './topic-scan.js'
import { damageAround, damagedEventsError } from '../store/damaged-range.js'
import { commitStart } from '../store/commit-blocks.js'
import { type GoetheError, damagedRangeOf } from '../../contract/errors.js'
import type { Renewal } from './renewal.js'

export interface MatchScanOptions {
  store: Store
  states: TopicStates
  search: LabelSearch
  filter: TopicFilter
  /** The first id to read, or in reverse the last one. */
  id: bigint
  reverse: boolean
  /** The most events that the reader needs. */
  limit: number | undefined
  /**
   * Adds up the work that has found no event, and tells when a scan of keys would be cheaper. Undefined if it never can
   * be.
   */
  cost: SearchCost | undefined
  /** Reads all blocks from an id on, or in reverse up to it. */
  scan(id: bigint): BlockScan
}

/** Reads a span of many blocks, whose events lie between two ids. */
interface SpanScan {
  readonly blocks: BlockScan
  readonly firstId: bigint
  readonly lastId: bigint
}

export class MatchScan implements BlockScan {
  /** The scan has no snapshot, so a concurrent trim can leave a gap in its result. */
  readonly mayTear = true
  readonly #options: MatchScanOptions
  #spans: BlockSpan[] = []
  /** Where the next search begins; undefined once there is nothing more to find. */
  #next: bigint | undefined
  #begun = false
  /** The next id to read. What the label index finds may overlap what was read before. */
  #from: bigint
  /** The blocks of the next step. One of them may have all events of a page, so they are few at first. */
  #blocks: number
  /** So many more blocks probably fill the limit, because most have a match. */
  #missing: number
  #scan: SpanScan | undefined
  #damage: GoetheError | undefined

  constructor(options: MatchScanOptions) {
    this.#options = options
    this.#from = options.id
    const { limit = Infinity } = options
    this.#missing = limit
    this.#blocks = limit === Infinity ? limit : Math.min(limit, 2)
  }

  async next(): Promise<BlockRange[]> {
    for (;;) {
      if (this.#damage !== undefined) throw this.#damage
      const found =
        this.#scan === undefined ? await this.#nextBlocks() : await this.#nextInSpan(this.#scan)
      if (found === undefined) return []
      const ranges = this.#unread(found)
      if (ranges.length > 0) return ranges
    }
  }

  async renew(renewal: Renewal): Promise<void> {
    if (this.#scan === undefined) return
    const { blocks, lastId } = this.#scan
    // A span that ended early would leave a gap before the next one.
    await blocks.renew(lastId === beyondAllIds ? renewal : { ...renewal, endId: lastId })
  }

  /** It keeps the scan, because a read in progress may open an iterator that only the next call closes. */
  async close(): Promise<void> {
    await this.#scan?.blocks.close()
  }

  #unread(ranges: readonly BlockRange[]): BlockRange[] {
    const { reverse } = this.#options
    const unread: BlockRange[] = []
    for (const range of ranges) {
      let part = range
      if (reverse) part = range.within(0n, this.#from)
      else if (range.block.firstId < this.#from) part = range.within(this.#from, beyondAllIds)
      if (part.count === 0) continue
      this.#from = reverse ? part.firstId - 1n : part.lastId + 1n
      unread.push(part)
    }
    return unread
  }

  /** Returns undefined at the end. */
  async #nextBlocks(): Promise<BlockRange[] | undefined> {
    const { cost } = this.#options
    const isAtEnd = this.#begun && this.#next === undefined && this.#spans.length === 0
    // `isDue` says that the search has wasted enough work to look whether a plain scan would be cheaper.
    if (cost?.isDue === true && !isAtEnd) return this.#handOver(cost)
    const [span] = this.#spans
    if (span === undefined) return this.#search()
    if (span.first !== span.last) {
      this.#spans.shift()
      const { reverse, scan } = this.#options
      const firstId = await commitStart(this.#options.store, span.first)
      const blocks = scan(this.#further(reverse ? span.last : firstId, this.#from))
      this.#scan = { blocks, firstId, lastId: span.last }
      return []
    }
    const missing = this.#missing > 0 ? this.#missing : Infinity
    const some = this.#spans.slice(0, Math.min(this.#blocks, missing, matchedBlocksAtATime))
    const end = some.findIndex(({ first, last }) => first !== last)
    const count = end === -1 ? some.length : end
    this.#blocks *= 2
    this.#missing -= count
    return this.#read(this.#spans.splice(0, count).map(({ first }) => first))
  }

  /** Makes the rest of the read one span, if that is cheaper. */
  async #handOver(cost: SearchCost): Promise<BlockRange[]> {
    const blocks = await cost.cheaperScan(this.#from)
    if (blocks === undefined) return []
    this.#scan = { blocks, firstId: 0n, lastId: beyondAllIds }
    this.#begun = true
    this.#next = undefined
    this.#spans = []
    return []
  }

  async #search(): Promise<BlockRange[] | undefined> {
    const { search, id, reverse } = this.#options
    if (!this.#begun) {
      this.#begun = true
      this.#next = reverse ? await this.#behind(id) : id > 0n ? id - 1n : 0n
    }
    if (this.#next === undefined) return undefined
    const begin = this.#next
    const { spans, next } = reverse ? await search.preceding(begin) : await search.following(begin)
    this.#from = this.#further(reverse ? begin - 1n : begin + 1n, this.#from)
    this.#next = next
    this.#spans = reverse ? [...spans].reverse() : [...spans]
    return []
  }

  /** The one of two ids that the scan reaches last. */
  #further(one: bigint, other: bigint): bigint {
    return this.#options.reverse === one < other ? one : other
  }

  /** Reads single blocks by their ids, without trimmed events. */
  async #read(ids: readonly bigint[]): Promise<BlockRange[]> {
    const { store, states, reverse, cost } = this.#options
    const ranges: BlockRange[] = []
    const found = await labelledBlocks(this.#options, ids)
    cost?.waste((ids.length - found.length) * passedHitBytes)
    for (const range of found) {
      // A damaged block comes as its name. The next call throws, after the reader has got the events before it.
      if (!(range instanceof BlockRange)) {
        const damage = await damageAround(store, range)
        if (reverse && damage.firstId > this.#from) continue
        this.#damage = damagedEventsError(damage)
        break
      }
      const { topic } = range.block
      const state = states.peek(topic) ?? (await states.load(topic))
      // The topic was deleted meanwhile, so nothing tells which of these events were trimmed.
      if (state.record === undefined) continue
      const firstId = firstKeptId(state)
      ranges.push(firstId <= range.block.firstId ? range : range.within(firstId, beyondAllIds))
    }
    return ranges
  }

  /** An id after the block that contains this id. */
  async #behind(id: bigint): Promise<bigint> {
    const { commits } = this.#options.store.keyspaces
    const found = await this.#options.store.first({ ...commits.range(), gte: commits.idKey(id) })
    return (found === undefined ? id : trailingId(found[0])) + 1n
  }

  async #nextInSpan({ blocks, firstId, lastId }: SpanScan): Promise<BlockRange[]> {
    const { reverse } = this.#options
    const ranges = await blocks.next().catch((error: unknown) => {
      const damaged = damagedRangeOf(error)
      // Damage behind the span does not concern this query.
      if (damaged && (reverse ? damaged.lastId < firstId : damaged.firstId > lastId)) return []
      throw error
    })
    const last = ranges.at(-1)
    if (last === undefined || (reverse ? last.firstId <= firstId : last.lastId >= lastId)) {
      this.#scan = undefined
      await blocks.close()
    }
    return ranges.map((range) => range.within(firstId, lastId))
  }
}
