/**
 * A lane is the queue of the appends to one topic. Appends without conditions are batched into groups, and the server
 * handles each group as one append. The events of a group have consecutive ids, and each caller gets its own part of
 * them.
 *
 * So that a retried group is not appended twice, it carries the name of a producer and a sequence number, by which the
 * server recognizes it. A lane has as many producers as groups in flight. With a single producer, one refused group
 * would make the server refuse all later ones.
 */
import type { ScheduleChanges } from '@goethe/core/internal/append'
import { type StreamedAppend, hasOwnFields } from '@goethe/protocol'
import {
  type CallerCount,
  Group,
  type GroupOutcome,
  type Lane,
  type Member,
} from './append-group.js'
import { Fifo } from './fifo.js'
import { ProducerPool } from './producer-pool.js'

/** Maximum number of events and bytes in one group; larger appends are sent alone. */
const groupEventsMax = 4096
export const groupBytesMax = 256 * 1024

/**
 * All callers of a group share its deadline. So an append joins a group only within this time after
 * the first one.
 */
const gatherMs = 250

/**
 * Groups of one topic in flight at a time. Meanwhile, further events are batched into the next
 * group.
 */
const gatheredMax = 3

/** Appends with conditions in flight at a time; the server remembers the results of this many. */
const conditionalMax = 64

export class AppendLane implements Lane {
  /** Groups that were not taken yet, in order. */
  readonly #queue = new Fifo<Group>()
  #last: Group | undefined
  readonly #producers: ProducerPool | undefined
  readonly #counter: CallerCount
  #inFlight = 0
  /** The largest payload that the server has accepted. */
  #acceptedBytes = 0
  /**
   * A group in flight that the server may refuse because of one of its callers. The others would then be sent again, so
   * nothing follows the group until its response, or it would overtake them.
   */
  barrier: Group | undefined
  /** True while the queue lists this lane as ready to send; set by the queue. */
  listed = false

  /**
   * `producer` is the prefix for the names of the lane's producers; without it, the client does not
   * retry appends.
   */
  constructor(producer: string | undefined, counter: CallerCount) {
    this.#producers = producer === undefined ? undefined : new ProducerPool(producer)
    this.#counter = counter
  }

  get idle(): boolean {
    return this.#queue.length === 0 && this.#inFlight === 0
  }

  get next(): Group | undefined {
    return this.#queue.at(0)
  }

  /** True if the next group may be sent. */
  get ready(): boolean {
    const { next } = this
    if (this.barrier !== undefined) return false
    // `waitsFor` counts the groups that must go first, because they share a topic with it or both have a time.
    // A group `gathers` if further appends may join it.
    return next?.waitsFor === 0 && this.#inFlight < (next.gathers ? gatheredMax : conditionalMax)
  }

  /** Lets no further append join the waiting groups, and returns the last group that a later append must wait for. */
  seal(): Group | undefined {
    this.#last = undefined
    return this.#queue.length === 0 ? this.barrier : this.#queue.at(this.#queue.length - 1)
  }

  /** Queues the append of one caller, the `member`. `max` is the most bytes that a group may gather. */
  add(part: StreamedAppend, member: Member, bytes: number, deadline: number, max: number): void {
    const { expect, unless, producer, time, keepRecords, also, payloads, changes } = part
    const plain =
      (expect ?? unless ?? producer ?? time ?? keepRecords ?? also ?? part.idempotency) ===
        undefined && !hasOwnFields(part)
    // `hasOwnFields` means events with their own times or keys. `changes` add or remove scheduled events.
    const gathers = plain && bytes <= max && (changes === undefined || payloads.length === 0)
    const last = this.#last
    if (
      gathers &&
      last?.gathers === true &&
      last.bytes + bytes <= max &&
      mayFollow(last.part.changes, changes) &&
      last.part.payloads.length + payloads.length <= groupEventsMax &&
      deadline - last.deadline <= gatherMs
    ) {
      last.add(member, part, bytes)
      return
    }
    const group = new Group(this, part, gathers, deadline, this.#counter)
    group.add(member, part, bytes)
    this.#queue.push(group)
    this.#last = group
  }

  /** Removes and returns the next group, ready to be sent. */
  take(): Group {
    const group = this.#queue.shift()!
    if (group === this.#last) this.#last = undefined
    this.#inFlight++
    // The server may refuse one caller's scheduled event, or a payload that is larger than any it has accepted.
    if (group.size > 1 && (group.part.changes || group.largestPayloadBytes > this.#acceptedBytes))
      this.barrier = group
    group.done = this.#producers?.assign(group)
    return group
  }

  /** Records that a group was answered, or never will be. */
  settle(group: Group, outcome: GroupOutcome): void {
    this.#inFlight--
    if (group === this.barrier) this.barrier = undefined
    if (outcome === 'appended' && group.gathers)
      this.#acceptedBytes = Math.max(this.#acceptedBytes, group.largestPayloadBytes)
    // If a group was sent twice, the other copy may still arrive through another connection, so a
    // refusal is not certain.
    const isCertain = outcome !== 'refused' || group.sends < 2
    group.done?.(isCertain ? outcome : 'unknown')
  }

  /** Gives each caller of a group its own append, which goes before all waiting ones. */
  split(group: Group): void {
    this.#queue.unshift(group.split())
  }

  /** Gives up the waiting groups whose deadline has passed. */
  expire(now: number, give: (group: Group) => void): void {
    for (let next = this.next; next !== undefined && next.deadline <= now; next = this.next) {
      this.#queue.shift()
      if (next === this.#last) this.#last = undefined
      give(next)
    }
  }
}

/**
 * Appends that only schedule or unschedule form groups of their own. The log removes before it adds, so no
 * removal can follow an addition. The bytes of a group keep it within the log's limit for their number.
 */
function mayFollow(
  earlier: ScheduleChanges | undefined,
  next: ScheduleChanges | undefined,
): boolean {
  if (earlier === undefined || next === undefined) return earlier === next
  return earlier.added.length === 0 || next.removed.length === 0
}
