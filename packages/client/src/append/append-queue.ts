/**
 * Appends that are not sent yet, in one lane (a queue) for each topic. A lane holds groups, which are the appends of
 * one or more callers that are sent as one. Lanes that may send are served round-robin, so that a busy topic does not
 * block the others. Only appends with a time keep their order across all lanes, because the log would give an overtaken
 * one a later time.
 */
import type { GoetheError } from '@goethe/core'
import type { StreamedAppend } from '@goethe/protocol'
import type { CallerCount, Group, GroupOutcome, Lane, Member } from './append-group.js'
import { AppendLane, groupBytesMax } from './append-lane.js'
import { hasTime } from './append-traits.js'
import { Fifo } from './fifo.js'

/** Number of idle lanes that are kept at least. */
const idleLanesMax = 10_000

/** The lane for appends to several topics; no topic has this name. */
const severalTopics = '*'

export class AppendQueue implements CallerCount {
  /** Number of waiting callers, including those whose appends were sent. */
  callers = 0
  /** Maximum bytes of a group; less if the server accepts only small messages. */
  groupBytesMax = groupBytesMax
  readonly #producer: string | undefined
  readonly #lanes = new Map<string, AppendLane>()
  /** For each topic, the last waiting append to several topics, until an append to it alone follows. */
  readonly #lastOfSeveral = new Map<string, Group>()
  /** The last waiting append with a time. */
  #lastTimed: Group | undefined
  #laneCount = 0
  #lanesMax = idleLanesMax
  /** Lanes with a group that may be sent. */
  #ready = new Fifo<Lane>()

  /**
   * `producer` is the prefix for the names of producers; without it, the client does not retry
   * appends.
   */
  constructor(producer: string | undefined) {
    this.#producer = producer
  }

  /** Appends to several topics share one lane, so they keep their order among themselves. */
  add(part: StreamedAppend, member: Member, bytes: number, deadline: number): void {
    const lane = this.#lane(part.also === undefined ? part.topic : severalTopics)
    lane.add(part, member, bytes, deadline, this.groupBytesMax)
    if (part.also !== undefined || this.#lastOfSeveral.size > 0) this.#order(member.group!)
    if (hasTime(part) || part.also?.some(hasTime) === true) {
      follow(member.group!, this.#lastTimed)
      this.#lastTimed = member.group
    }
    this.#enqueueIfReady(lane)
  }

  /** True if a group may be sent. */
  get ready(): boolean {
    return this.#ready.length > 0
  }

  /** Removes and returns the next group that has a waiting caller. */
  take(): Group | undefined {
    for (let lane = this.#ready.shift(); lane !== undefined; lane = this.#ready.shift()) {
      lane.listed = false
      if (!lane.ready) continue
      const group = lane.take()
      // A barrier is a group that the server may refuse because of one of its callers. The others would then be sent
      // again, so the groups that must come after it wait for its response.
      if (group !== lane.barrier) this.#releaseFollowers(group)
      this.#enqueueIfReady(lane)
      if (group.waiting > 0) return group
      this.settle(group, 'refused')
    }
    return undefined
  }

  /** Records that a taken group was answered, or never will be. */
  settle(group: Group, outcome: GroupOutcome): void {
    if (group === group.lane.barrier) this.#releaseFollowers(group)
    group.lane.settle(group, outcome)
    this.#enqueueIfReady(group.lane)
  }

  /** Settles a group, and gives each of its callers an append of its own. */
  split(group: Group, outcome: GroupOutcome): void {
    group.lane.split(group)
    this.settle(group, outcome)
  }

  /** Rejects the groups whose deadline has passed. */
  expire(now: number, error: () => GoetheError): void {
    for (const lane of this.#lanes.values()) {
      lane.expire(now, (group) => {
        group.reject(error())
        this.#releaseFollowers(group)
      })
      this.#enqueueIfReady(lane)
    }
  }

  /** Rejects everything and empties the queue. */
  fail(error: GoetheError): void {
    for (const lane of this.#lanes.values()) {
      lane.expire(Infinity, (group) => {
        group.reject(error)
      })
    }
    this.#lanes.clear()
    this.#lastOfSeveral.clear()
    this.#lastTimed = undefined
    this.#ready = new Fifo()
  }

  /** The earliest deadline. */
  get deadline(): number {
    let first = Infinity
    for (const { next } of this.#lanes.values()) {
      if (next !== undefined && next.deadline < first) first = next.deadline
    }
    return first
  }

  /** Lets a new group wait for the earlier appends to its topics that are in other lanes. */
  #order(group: Group): void {
    const { part } = group
    if (part.also === undefined) {
      follow(group, this.#lastOfSeveral.get(part.topic))
      this.#lastOfSeveral.delete(part.topic)
      return
    }
    for (const { topic } of [part, ...part.also]) {
      // `seal` lets no further append join the lane's waiting groups, and returns the last one to wait for.
      follow(group, this.#lanes.get(topic)?.seal())
      this.#lastOfSeveral.set(topic, group)
    }
  }

  /** Frees the groups that have waited for one that leaves the queue. */
  #releaseFollowers(group: Group): void {
    const { part, followers } = group
    followers?.splice(0).forEach((follower) => {
      follower.waitsFor--
      this.#enqueueIfReady(follower.lane)
    })
    if (group === this.#lastTimed) this.#lastTimed = undefined
    if (part.also === undefined) return
    for (const { topic } of [part, ...part.also]) {
      if (this.#lastOfSeveral.get(topic) === group) this.#lastOfSeveral.delete(topic)
    }
  }

  #enqueueIfReady(lane: Lane): void {
    if (lane.listed || !lane.ready) return
    lane.listed = true
    this.#ready.push(lane)
  }

  #lane(topic: string): AppendLane {
    const known = this.#lanes.get(topic)
    if (known !== undefined) return known
    if (this.#lanes.size >= this.#lanesMax) this.#dropIdleLanes()
    // A new lane for the same topic must not reuse the producers of the earlier one.
    const producer =
      this.#producer === undefined ? undefined : `${this.#producer}.${this.#laneCount++}`
    const lane = new AppendLane(producer, this)
    this.#lanes.set(topic, lane)
    return lane
  }

  /** Drops idle lanes. The next check comes when there are twice as many lanes as remain. */
  #dropIdleLanes(): void {
    for (const [topic, { idle }] of this.#lanes) if (idle) this.#lanes.delete(topic)
    this.#lanesMax = Math.max(idleLanesMax, 2 * this.#lanes.size)
  }
}

/** Keeps a group from being sent before an earlier one of any lane. */
function follow(group: Group, earlier: Group | undefined): void {
  if (earlier === undefined) return
  earlier.followers ??= []
  earlier.followers.push(group)
  group.waitsFor++
}
