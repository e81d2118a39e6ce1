/**
 * Keeps events in order that share a value: a topic, or a tag such as `customer:4`. Each value has a lane with its
 * unsettled events, in the order of their ids. An event may start if it is the first in all its lanes, and no worker holds
 * another event of them. That second rule matters for a replayed dead letter, which returns to its original position.
 * An event leaves a lane early if it is removed, or if a redaction takes the tag; see `removed-jobs.ts`.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { orderKeysOf } from '../../../../contract/consumer/order-keys.js'
import { type Job, withoutPayload } from '../job.js'
import type { Task, TaskTest } from '../progress/progress.js'

/** An event that was read and is not settled. */
interface Entry {
  readonly id: bigint
  readonly task: Task
  nodes: LaneNode[]
  /** True while a worker holds the event. */
  isHeld: boolean
  /** Defined while it waits here. */
  job: Job | undefined
}

interface Lane {
  readonly name: string
  first: LaneNode | undefined
  last: LaneNode | undefined
  /**
   * The node that was inserted last. Replayed dead letters come in order, so the search for the next one's position
   * begins here.
   */
  newest: LaneNode | undefined
  /** True while a worker holds one of its events. */
  isHeld: boolean
}

/** An event's node in the linked list of one lane. */
interface LaneNode {
  readonly entry: Entry
  readonly lane: Lane
  before: LaneNode | undefined
  next: LaneNode | undefined
}

/** No tag contains a line break. */
const topicLanePrefix = 'topic\n'

export class Lanes {
  /** 'topic', or names of tags. */
  readonly #names: ReadonlySet<string>
  readonly #onFree: (job: Job) => void
  readonly #lanes = new Map<string, Lane>()
  /** By the sequence of the task. */
  readonly #entries = new Map<number, Entry>()
  #waiting = 0

  /** `onFree` gets each job that need not wait any more. */
  constructor(names: ReadonlySet<string>, onFree: (job: Job) => void) {
    this.#names = names
    this.#onFree = onFree
  }

  /** Number of events that wait for others. */
  get waiting(): number {
    return this.#waiting
  }

  /** Visits the jobs that wait for others. */
  forEachBlocked(visit: (job: Job) => void): void {
    for (const { job } of this.#entries.values()) if (job !== undefined) visit(job)
  }

  has({ sequence }: Task): boolean {
    return this.#entries.has(sequence)
  }

  /** Adds an event to each of its lanes. */
  enter(task: Task, event: LogEvent): void {
    const entry: Entry = {
      id: event.id,
      task: withoutPayload(task),
      nodes: [],
      isHeld: false,
      job: undefined,
    }
    for (const name of lanesOf(event, this.#names))
      entry.nodes.push(insert(this.#laneOf(name), entry))
    if (entry.nodes.length > 0) this.#entries.set(task.sequence, entry)
  }

  /** Keeps the job back unless it may start, and returns whether it does. */
  keep(job: Job): boolean {
    const entry = this.#entries.get(job.task.sequence)
    if (entry === undefined || mayStart(entry)) return false
    entry.job = job
    this.#waiting++
    return true
  }

  /** Records that a worker has got the event. */
  hold(task: Task): void {
    this.#setHeld(task, true)
  }

  /** Records that its delivery has ended. */
  release(task: Task): void {
    this.#freeFirsts(this.#setHeld(task, false))
  }

  /** Removes an event that was settled. */
  leave(task: Task): void {
    const nodes = this.#nodesOf(task)
    this.#entries.delete(task.sequence)
    this.#vacate(nodes)
  }

  /** Takes the events that `isGone` selects out of their lanes, unless a worker holds them. */
  removeAll(isGone: TaskTest): void {
    for (const entry of this.#entries.values())
      if (isGone(entry.task)) this.#keepOnly(entry, () => false)
  }

  /** Takes a redacted event out of the lanes of the tags that it has lost, unless a worker holds it. */
  untag({ sequence }: Task, keptTags: readonly string[]): void {
    const isKept = (name: string): boolean =>
      name.startsWith(topicLanePrefix) || keptTags.includes(name)
    const entry = this.#entries.get(sequence)
    if (entry !== undefined) this.#keepOnly(entry, isKept)
  }

  /** Does that for many events. `keptTags` has their tags by the ids of the stored events. */
  untagAll(keptTags: ReadonlyMap<bigint, readonly string[]>): void {
    for (const { task } of this.#entries.values()) {
      const tags = keptTags.get(task.id)
      if (tags !== undefined) this.untag(task, tags)
    }
  }

  #keepOnly(entry: Entry, isKept: (name: string) => boolean): void {
    if (entry.isHeld) return
    const lost = entry.nodes.filter(({ lane }) => !isKept(lane.name))
    entry.nodes = entry.nodes.filter((node) => !lost.includes(node))
    if (entry.nodes.length === 0) this.#entries.delete(entry.task.sequence)
    this.#free(entry)
    this.#vacate(lost)
  }

  #setHeld({ sequence }: Task, isHeld: boolean): readonly LaneNode[] {
    const entry = this.#entries.get(sequence)
    if (entry === undefined) return []
    entry.isHeld = isHeld
    for (const { lane } of entry.nodes) lane.isHeld = isHeld
    return entry.nodes
  }

  #vacate(nodes: readonly LaneNode[]): void {
    for (const node of nodes) {
      unlink(node)
      if (node.lane.first === undefined) this.#lanes.delete(node.lane.name)
    }
    this.#freeFirsts(nodes)
  }

  #nodesOf({ sequence }: Task): readonly LaneNode[] {
    return this.#entries.get(sequence)?.nodes ?? []
  }

  #laneOf(name: string): Lane {
    let lane = this.#lanes.get(name)
    if (lane !== undefined) return lane
    lane = { name, first: undefined, last: undefined, newest: undefined, isHeld: false }
    this.#lanes.set(name, lane)
    return lane
  }

  #freeFirsts(nodes: readonly LaneNode[]): void {
    for (const { lane } of nodes) this.#free(lane.first?.entry)
  }

  /** Lets the job go if it waits here without a reason. */
  #free(entry: Entry | undefined): void {
    if (entry?.job === undefined || !mayStart(entry)) return
    const { job } = entry
    entry.job = undefined
    this.#waiting--
    this.#onFree(job)
  }
}

function mayStart({ nodes }: Entry): boolean {
  return nodes.every(({ before, lane }) => before === undefined && !lane.isHeld)
}

/** Puts the entry behind all that have no higher id. */
function insert(lane: Lane, entry: Entry): LaneNode {
  const isEarlier = (one: LaneNode | undefined): boolean =>
    one !== undefined && one.entry.id <= entry.id
  let before = [lane.last, lane.newest].find(isEarlier)
  let next = before === undefined ? lane.first : before.next
  for (; isEarlier(next); next = next!.next) before = next
  const node: LaneNode = { entry, lane, before, next }
  if (before === undefined) lane.first = node
  else before.next = node
  if (next === undefined) lane.last = node
  else next.before = node
  return (lane.newest = node)
}

function unlink(node: LaneNode): void {
  const { lane, before, next } = node
  if (before === undefined) lane.first = next
  else before.next = next
  if (next === undefined) lane.last = before
  else next.before = before
  if (lane.newest === node) lane.newest = before
}

/** The lanes of an event, for 'topic' and names of tags. A tag may belong to two names, such as 'a' and 'a:b'. */
function lanesOf(event: LogEvent, names: ReadonlySet<string>): Iterable<string> {
  const lanes: string[] = []
  for (const name of names) {
    if (name === 'topic') lanes.push(topicLanePrefix + event.topic)
    else lanes.push(...orderKeysOf(event, name))
  }
  return names.size > 1 ? new Set(lanes) : lanes
}
