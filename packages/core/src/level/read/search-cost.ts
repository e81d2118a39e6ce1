/**
 * Decides when a query should stop searching an index. Both the event index and the label index list the events with a
 * type or a tag in the whole log, so a search in some topics passes the entries (postings) of all others. Once that has
 * cost more than a scan of the wanted topics would, the read goes on with such a scan. So a query costs at most about
 * twice as much as the cheaper of the two ways. All costs are estimates, in bytes to read.
 */
import type { TopicState } from '../state/topic-state.js'
import { scannedEventsMax, scannedTopicBytes } from './tuning.js'
import type { BlockScan } from './topic-scan.js'

/** What a scan pays for an event beyond its payload. */
const scannedEventBytes = 32

/** What a search pays for a posting that it passes within the event index. */
export const passedPostingBytes = 48

/** What it pays for a hit whose topic it must look up. */
export const passedHitBytes = 1024

/** What it pays to begin in the label index. */
export const labelSearchBytes = 64 * 1024

export interface WantedTopics {
  /** Resolves with undefined if there are more than `countMax`. */
  states(countMax: number): Promise<readonly TopicState[] | undefined>
  /** Reads all their events from an id on, or in reverse up to it. */
  scan(states: readonly TopicState[], id: bigint): BlockScan
}

export class SearchCost {
  readonly #topics: WantedTopics
  #wastedBytes: number
  /** It doubles, because a comparison has its own cost. */
  #comparedAt = scannedTopicBytes

  constructor(topics: WantedTopics, wastedBytes = 0) {
    this.#topics = topics
    this.#wastedBytes = wastedBytes
  }

  /** Notes work that has brought no event. */
  waste(bytes: number): void {
    this.#wastedBytes += bytes
  }

  /** True if the search should call `cheaperScan` before its next step. */
  get isDue(): boolean {
    return this.#wastedBytes >= this.#comparedAt
  }

  /** Resolves with undefined if the search should go on. */
  async cheaperScan(id: bigint): Promise<BlockScan | undefined> {
    const wastedBytes = this.#wastedBytes
    this.#comparedAt = 2 * Math.max(wastedBytes, 1)
    const states = await this.#topics.states(Math.floor(wastedBytes / scannedTopicBytes))
    if (states === undefined) return undefined
    const scanBytes = states.reduce((sum, state) => sum + costOfScan(state), 0)
    return scanBytes <= wastedBytes ? this.#topics.scan(states, id) : undefined
  }
}

/** True if the topic is so small that reading all of it is faster than searching for many of its events. */
export function isSmall({ lastSequence, trimmed }: TopicState): boolean {
  return lastSequence - trimmed.sequence <= scannedEventsMax
}

function costOfScan({ lastSequence, bytes, trimmed }: TopicState): number {
  const events = lastSequence - trimmed.sequence
  return scannedTopicBytes + events * scannedEventBytes + bytes - trimmed.bytes
}
