/** Chooses how a read finds its blocks in the store. */
import type { CheckedTopics } from '../arguments/position.js'
import type { LabelIndex } from '../labels/label-index.js'
import { LabelSearch } from '../labels/label-search.js'
import { scannedEventsMax } from '../tuning.js'
import type { TopicFilter } from '../state/recent.js'
import { type TopicState, type TopicStates, isShort } from '../state/topic-state.js'
import { isDirect } from '../store/event-index.js'
import { withDetour } from './damage-detours.js'
import { type DirectContext, type DirectRead, DirectScan } from './direct-scan.js'
import { HitBlocks } from './hit-blocks.js'
import { LogScan } from './log-scan.js'
import { MatchScan } from './match-scan.js'
import { PrefixScan } from './prefix-scan.js'
import { type BlockScan, ReverseTopicScan, type TopicPlace, TopicScan } from './topic-scan.js'

interface ScansContext {
  states: TopicStates
  labels: LabelIndex
  lastId(): bigint
}

/** What all scans of one read have in common. */
export interface ScanNeeds extends DirectRead {
  /** The most events that the reader needs. Without a query, a scan then reads fewer blocks. */
  readonly limit: number | undefined
}

export class Scans {
  readonly #context: ScansContext
  readonly #direct: DirectContext

  constructor(context: ScansContext) {
    this.#context = context
    this.#direct = { states: context.states, lastId: context.lastId, blocks: new HitBlocks() }
  }

  /** Reads a topic from an id on, or in reverse up to it. `last` is the event that the reader has read before. */
  ofTopic(
    state: TopicState,
    id: bigint,
    last: TopicPlace | undefined,
    needs: ScanNeeds,
  ): BlockScan {
    const { store, match, reverse } = needs
    const otherwise = (from: bigint, before: TopicPlace | undefined): BlockScan =>
      this.#portableOfTopic(state, from, before, needs)
    const goesDirect = match === undefined ? !reverse && isShort(state) : isDirect(match)
    if (store.eventIndex === undefined || !goesDirect) return otherwise(id, last)
    // Other topics may have the same tag very often.
    const searchesOnce = match !== undefined && isSmall(state)
    const start = { state, filter: state.topic, id, last, searchesOnce, otherwise }
    return new DirectScan(this.#direct, needs, start)
  }

  /** The same for several topics. */
  ofLog(
    selector: Exclude<CheckedTopics, { type: 'topic' }>,
    id: bigint,
    needs: ScanNeeds,
  ): BlockScan {
    const { states, lastId } = this.#context
    const { store, match, reverse, asStored } = needs
    const filter = selector.matches
    const needed = neededBlocks(needs)
    const scan = (from: bigint): BlockScan =>
      new LogScan(store, filter, from, { reverse, needed, asStored, lastId: lastId() })
    if (match === undefined) {
      if (selector.type === 'prefix' && selector.prefix === '') return scan(id)
      return new PrefixScan({ store, states, selector, id, lastId: lastId(), reverse, needed })
    }
    const otherwise = (from: bigint): BlockScan => this.#byLabels(filter, from, needs, scan)
    if (store.eventIndex === undefined || !isDirect(match)) return otherwise(id)
    const start = { state: undefined, filter, id, last: undefined, searchesOnce: false, otherwise }
    return new DirectScan(this.#direct, needs, start)
  }

  /** Needs nothing but the entries of the log, so it works on any database. */
  #portableOfTopic(
    state: TopicState,
    id: bigint,
    last: TopicPlace | undefined,
    needs: ScanNeeds,
  ): BlockScan {
    const { store, match, reverse } = needs
    const needed = neededBlocks(needs)
    const scan = (from: bigint, before?: TopicPlace): BlockScan =>
      reverse
        ? new ReverseTopicScan(store, state, from, { needed })
        : new TopicScan(store, state, from, { before, needed })
    if (match === undefined) return scan(id, last)
    const search = (from: bigint): BlockScan => this.#byLabels(state.topic, from, needs, scan)
    if (!isSmall(state)) return search(id)
    // Only the labels can tell that damaged events do not match.
    return withDetour(scan(id, last), ({ firstId: low, lastId: high }) =>
      search(reverse ? (high < id ? high : id) : low > id ? low : id),
    )
  }

  #byLabels(
    filter: TopicFilter,
    id: bigint,
    { store, match, reverse }: ScanNeeds,
    scan: (id: bigint) => BlockScan,
  ): BlockScan {
    const { states, labels } = this.#context
    const search = new LabelSearch(store, labels, match!)
    return new MatchScan({ store, states, search, filter, id, reverse, scan })
  }
}

/** True if a query reads all events of the topic faster than it searches for many of them. */
function isSmall({ lastSequence, trimmed }: TopicState): boolean {
  return lastSequence - trimmed.sequence <= scannedEventsMax
}

/** Each block has at least one event. With a query, most events may not match. */
function neededBlocks({ match, limit }: ScanNeeds): number | undefined {
  return match === undefined ? limit : undefined
}
