/**
 * Reads the events that entries of the time lists name. Those lists index the events whose times are out of order, and
 * an entry's `place` has the time and the id. This reads each block once. It copies the events that are a small part of
 * their block, so that they do not keep it in memory.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import { type GoetheError, damagedRangeOf } from '../../contract/errors.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import { ownEvents } from '../../contract/format/own-events.js'
import { idOfPlace } from '../../contract/time/places.js'
import type { TimeEntry } from '../../contract/time/time-source.js'
import { isDamage } from '../times/section-reads.js'

type Fetched = LogEvent | GoetheError | undefined

/** Resolves with a range that begins with a topic's first event from an id on. */
export type BlockReader = (topic: string, id: bigint) => Promise<BlockRange | undefined>

/** Events keep at most so many times the bytes of their payloads in memory. */
const heldShareMax = 4

/** An event, and the index of its entry. */
interface Wanted {
  readonly id: bigint
  readonly at: number
}

/** One result for each entry: its event, the error if that is damaged, or undefined if it was removed. */
export async function fetchListed(
  readBlock: BlockReader,
  entries: readonly TimeEntry[],
): Promise<Fetched[]> {
  const ofTopics = new Map<string, Wanted[]>()
  for (let at = 0; at < entries.length; at++) {
    const { topic, place } = entries[at]!
    let wanted = ofTopics.get(topic)
    if (wanted === undefined) ofTopics.set(topic, (wanted = []))
    wanted.push({ id: idOfPlace(place), at })
  }
  const fetched = new Array<Fetched>(entries.length).fill(undefined)
  for (const [topic, wanted] of ofTopics) {
    wanted.sort((one, other) => (one.id < other.id ? -1 : 1))
    for (let next = 0; next < wanted.length;) {
      try {
        const range = await readBlock(topic, wanted[next]!.id)
        next = range === undefined ? wanted.length : takeEvents(range, wanted, next, fetched)
      } catch (error) {
        if (!isDamage(error)) throw error
        next = takeDamage(error, wanted, next, fetched)
      }
    }
  }
  return fetched
}

/** Returns the index of the first wanted event behind the block. */
function takeEvents(
  { block, firstId }: BlockRange,
  wanted: readonly Wanted[],
  from: number,
  fetched: Fetched[],
): number {
  const [indexes, entryIndexes]: [number[], number[]] = [[], []]
  let next = from
  for (; next < wanted.length && wanted[next]!.id <= block.lastId; next++) {
    const { id, at } = wanted[next]!
    const index = block.indexOf(id)
    if (id < firstId || block.idAt(index) !== id) continue
    indexes.push(index)
    entryIndexes.push(at)
  }
  const picked = block.pick(indexes)
  const bytes = picked.reduce((sum, { payload }) => sum + payload.length, 0)
  const events =
    block.isShared || heldShareMax * bytes < block.bytes.length ? ownEvents(picked) : picked
  for (let number = 0; number < events.length; number++)
    fetched[entryIndexes[number]!] = events[number]
  return next
}

function takeDamage(
  error: GoetheError,
  wanted: readonly Wanted[],
  from: number,
  fetched: Fetched[],
): number {
  const { firstId, lastId } = damagedRangeOf(error) ?? { firstId: 0n, lastId: 0n }
  let next = from
  do {
    if (wanted[next]!.id >= firstId) fetched[wanted[next]!.at] = error
  } while (++next < wanted.length && wanted[next]!.id <= lastId)
  return next
}
