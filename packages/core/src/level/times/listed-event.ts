/**
 * What the index of times knows of an event that is out of order, which means that its time is not in the millisecond
 * of its id. The log, each topic, each type and each tag have a list of such events, sorted by time and then by id. A
 * list is known by a hash of its name.
 */
import type { EventAttributes } from '../../contract/api/event-attributes.js'
import type { Block } from '../../contract/format/block.js'
import type { LogFeature } from '../../contract/format/features.js'
import { endOfHash, hashOfNothing, hashWith } from '../../contract/format/label-hash.js'
import { carriedMs } from '../../contract/format/time-tags.js'
import type { TimeList } from '../../contract/time/time-source.js'

export interface DatedEvent {
  readonly topic: string
  readonly id: bigint
  readonly ms: number
  /** The size of its payload. */
  readonly bytes: number
}

export interface ListedEvent extends DatedEvent {
  /** The hashes of its lists, each once: of the log, of its topic, and then of its type and its tags. */
  readonly lists: Uint32Array
}

const kindCodes = { log: 0, topic: 1, type: 2, tag: 3 } as const

/** Different lists may share a hash, so readers compare the topic, the type and the tags of what they find. */
export function listHash(kind: TimeList['kind'], name: string): number {
  let hash = hashWith(hashOfNothing.type, kindCodes[kind])
  for (let at = 0; at < name.length; at++) hash = hashWith(hash, name.charCodeAt(at))
  return endOfHash(hash)
}

export const logList: number = listHash('log', '')

export function listsOf(topic: string, attributes: EventAttributes | undefined): Uint32Array {
  const hashes = [logList]
  const add = (hash: number): void => {
    if (!hashes.includes(hash)) hashes.push(hash)
  }
  add(listHash('topic', topic))
  if (attributes?.type !== undefined) add(listHash('type', attributes.type))
  for (const tag of attributes?.tags ?? []) add(listHash('tag', tag))
  return new Uint32Array(hashes)
}

/** The events of a block that are out of order, from an id on. It decodes no block without them. */
export function listedEventsOf(block: Block, firstId = 0n): ListedEvent[] {
  const listed: ListedEvent[] = []
  if (block.attributes?.hasTimes !== true) return listed
  for (const { topic, id, payload, attributes } of block.events()) {
    const ms = carriedMs(attributes)
    if (ms === undefined || id < firstId) continue
    listed.push({ topic, id, ms, bytes: payload.length, lists: listsOf(topic, attributes) })
  }
  return listed
}

/** The features of the stored format that these events need. */
export function featuresOfTimes(events: readonly DatedEvent[]): LogFeature[] {
  if (events.length === 0) return []
  return events.some(({ ms }) => ms < 0) ? ['times', 'early'] : ['times']
}

/** The order of a list. */
export function byTime(one: Pick<DatedEvent, 'ms' | 'id'>, other: typeof one): number {
  return one.ms - other.ms || (one.id < other.id ? -1 : 1)
}

/** How many of the first `length` events of a list come before this millisecond and this id. */
export function countBefore(
  list: readonly DatedEvent[],
  ms: number,
  id: bigint,
  length: number = list.length,
): number {
  let low = 0
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1
    const event = list[middle]!
    if (event.ms < ms || (event.ms === ms && event.id < id)) low = middle + 1
    else high = middle
  }
  return low
}
