/**
 * Keeps events in order that share a value: a topic, or a tag such as `customer:4`. Each value has a
 * lane, and only the first event of a lane may be delivered, until it is settled. An event with
 * several values stands in several lanes and has to be the first in all of them.
 */
import type { LogEvent } from '../../contract/api/log-event.js'
import { waitingEventsMax } from '../tuning.js'
import { orderKeysOf } from '../../contract/consumer/order-keys.js'
import type { Task } from './progress.js'

/** An event that was read and is not settled. */
interface Entry {
  readonly task: Task
  /** Undefined if too many events wait; then the event has to be read again. */
  event: LogEvent | undefined
  readonly places: Place[]
  /** Number of lanes in which others are before it. */
  before: number
}

/** The place of an event in a lane. */
interface Place {
  readonly entry: Entry
  readonly lane: string
  next: Place | undefined
}

/** An event that has become the first in its lanes. */
interface FreeEvent {
  readonly task: Task
  readonly event: LogEvent | undefined
}

export class Lanes {
  /** 'topic', or names of tags. */
  readonly #names: ReadonlySet<string>
  /** The last place of each lane. */
  readonly #last = new Map<string, Place>()
  /** By the sequence of the task. */
  readonly #entries = new Map<number, Entry>()
  #waiting = 0
  #kept = 0

  constructor(names: ReadonlySet<string>) {
    this.#names = names
  }

  /** Number of events that wait for others. */
  get waiting(): number {
    return this.#waiting
  }

  has({ sequence }: Task): boolean {
    return this.#entries.has(sequence)
  }

  /** Puts an event behind all others of its lanes. Returns true if there are none. */
  enter(task: Task, event: LogEvent): boolean {
    const lanes = lanesOf(event, this.#names)
    if (lanes.length === 0) return true
    const entry: Entry = { task, event: undefined, places: [], before: 0 }
    for (const lane of lanes) {
      const place: Place = { entry, lane, next: undefined }
      const last = this.#last.get(lane)
      if (last !== undefined) {
        last.next = place
        entry.before++
      }
      this.#last.set(lane, place)
      entry.places.push(place)
    }
    this.#entries.set(task.sequence, entry)
    if (entry.before === 0) return true
    this.#waiting++
    if (this.#kept < waitingEventsMax) {
      this.#kept++
      entry.event = event
    }
    return false
  }

  /** Removes an event that was settled. Returns the events that need not wait any more. */
  leave(task: Task): FreeEvent[] {
    const free: FreeEvent[] = []
    for (const { lane, next } of this.#entries.get(task.sequence)?.places ?? []) {
      if (next === undefined) this.#last.delete(lane)
      else if (--next.entry.before === 0) free.push(next.entry)
    }
    this.#entries.delete(task.sequence)
    this.#waiting -= free.length
    for (const { event } of free) if (event !== undefined) this.#kept--
    return free
  }

  /** Drops these waiting events from memory, so that they are read again. They keep their places. */
  forget(isStale: (event: LogEvent) => boolean): void {
    for (const entry of this.#entries.values()) {
      if (entry.before === 0 || entry.event === undefined || !isStale(entry.event)) continue
      entry.event = undefined
      this.#kept--
    }
  }
}

/** The lanes of an event, for 'topic' and names of tags. */
function lanesOf(event: LogEvent, names: Iterable<string>): string[] {
  const lanes: string[] = []
  for (const name of names) {
    // No tag contains a line break.
    if (name === 'topic') lanes.push(`topic\n${event.topic}`)
    else lanes.push(...orderKeysOf(event, name))
  }
  return lanes
}
