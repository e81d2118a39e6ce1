/**
 * Lists scheduled events in the order in which the log will append them.
 *
 * The store has each event twice: by its *name* (topic and key), and by its *position*, a text that sorts by the due
 * time. A list of a few events reads them by name and sorts them. Any other list scans the positions and filters them.
 */
import type { TopicSelector } from '../../../contract/api/read-api.js'
import type { ScheduledOptions } from '../../../contract/api/schedule-api.js'
import { WaitingEvent } from '../../../contract/api/waiting-event.js'
import { checkSelector } from '../../../contract/arguments/position.js'
import { partsOfName, positionOf } from '../../../contract/arguments/waiting-position.js'
import { decodeWaiting } from '../../../contract/format/waiting-record.js'
import { waitingPageBytesMax } from '../../../contract/limits.js'
import { sortedWaitingMax } from './tuning.js'
import { type KeyRange, compareBytes } from '../../store/keyspace.js'
import type { Store } from '../../store/store.js'
import { reading } from '../../store/stored-entry.js'
import {
  type Due,
  dueAt,
  dueKey,
  dueRange,
  nameOfKey,
  nameStartOf,
  readDue,
  waitingKey,
  waitingRange,
} from '../../store/waiting-entries.js'
import { checkScheduled } from '../../../contract/schedule/scheduled-check.js'

/** Implements `EventLog.scheduled`. A page begins behind the position `after`, and is limited in events and bytes. */
export async function listWaiting(
  store: Store,
  topics: TopicSelector,
  options: ScheduledOptions | undefined,
): Promise<WaitingEvent[]> {
  const { key, after = '', limit, consistency } = checkScheduled(topics, options)
  if (consistency === 'linearizable') await store.confirm()
  const nameStart = nameStartOf(checkSelector(topics)) + (key ?? '')
  const only = waitingKey(store, nameStart)
  const range = key === undefined ? waitingRange(store, nameStart) : { gte: only, lte: only }
  const isFew = key !== undefined || (nameStart !== '' && (await hasFew(store, range)))
  const dues = isFew ? sorted(store, range, after) : inOrder(store, nameStart, after)
  const events = new Map<string, WaitingEvent>()
  let bytes = 0
  let hasMoved = false
  let end: string | undefined
  for await (const due of dues) {
    const event = await eventOf(store, due.name)
    if (event === undefined) continue
    hasMoved ||= event.position !== due.position || events.has(due.name)
    bytes += Math.max(due.recordBytes, event.payload.length)
    if (events.set(due.name, event).size < limit && bytes < waitingPageBytesMax) continue
    end = due.position
    break
  }
  if (!hasMoved) return [...events.values()]
  // An event that has recurred or was replaced meanwhile still waits, maybe on a later page.
  const page = between(store, [...events.values()], after, end)
  if (page.length > 0 || end === undefined) return page
  return listWaiting(store, topics, { key, after: end, limit })
}

/** The events after one position and up to another, in their order. */
function between(
  store: Store,
  events: WaitingEvent[],
  after: string,
  end: string | undefined,
): WaitingEvent[] {
  const compare = (one: string, other: string): number =>
    compareBytes(dueKey(store, one), dueKey(store, other))
  return events
    .filter(
      ({ position }) => compare(position, after) > 0 && compare(position, end ?? position) <= 0,
    )
    .sort((one, other) => compare(one.position, other.position))
}

async function hasFew(store: Store, range: KeyRange): Promise<boolean> {
  let count = 0
  const scan = store.scan(range, { keysOnly: true, limit: sortedWaitingMax + 1 })
  for await (const keys of scan.batches()) count += keys.length
  return count <= sortedWaitingMax
}

/** Sorts the few events of some topics, which may be far apart among those of all topics. */
async function* sorted(store: Store, range: KeyRange, after: string): AsyncGenerator<Due> {
  const found: { key: Uint8Array; due: Due }[] = []
  for await (const [key, value] of store.scan(range)) {
    const name = nameOfKey(store, key)
    const record = reading('meta', key, partsOfName(name).topic, () => decodeWaiting(value))
    const position = positionOf(name, record)
    found.push({ key: dueKey(store, position), due: dueAt(position, value.length) })
  }
  found.sort((one, other) => compareBytes(one.key, other.key))
  const last = dueKey(store, after)
  for (const { key, due } of found) if (compareBytes(key, last) > 0) yield due
}

async function* inOrder(store: Store, nameStart: string, after: string): AsyncGenerator<Due> {
  for await (const entries of store.scan(dueRange(store, after)).batches()) {
    for (const entry of entries) {
      const due = readDue(store, entry)
      if (due.name.startsWith(nameStart) && due.position !== after) yield due
    }
  }
}

/** Undefined if the event was appended or removed meanwhile. */
async function eventOf(store: Store, name: string): Promise<WaitingEvent | undefined> {
  const key = waitingKey(store, name)
  const bytes = await store.get(key)
  if (bytes === undefined) return undefined
  const parts = partsOfName(name)
  // A copy, because a store in memory returns the bytes that it keeps.
  const record = reading('meta', key, parts.topic, () => decodeWaiting(new Uint8Array(bytes)))
  const position = positionOf(name, record)
  return new WaitingEvent({ at: new Date(record.atMs), position, ...parts, ...record })
}
