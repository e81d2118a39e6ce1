/**
 * A group is an append as the client sends it: from one caller, or batched from several callers to one topic. Each
 * caller is a member, and gets its own share of the receipt. A lane is the queue of groups for one topic, and a part is
 * an append to one topic.
 */
import { GoetheError } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { AppendReceipt, type ScheduleChanges, bytesOfChanges } from '@goethe/core/internal/append'
import type { SentAppend, StreamedAppend, StreamedReceipt } from '@goethe/protocol'
import { asThrown } from '../connection/failures.js'

/** One caller's append. */
export interface Member {
  readonly count: number
  /** True if the caller named its own producer or a key, and needs to know whether it repeated itself. */
  readonly ownProducer: boolean
  /** The current group; undefined once the caller has its result. */
  group: Group | undefined
  resolve(receipt: StreamedReceipt): void
  reject(error: Error): void
}

/** What happened to an append with a producer's sequence. */
export type GroupOutcome = 'appended' | 'refused' | 'unknown'

/** Counts the waiting callers. */
export interface CallerCount {
  callers: number
}

/** Bytes of an append in addition to its events. */
const appendOverheadBytes = 128

/**
 * Bytes that each event counts in addition to its size, so that the limit applies to empty payloads
 * too.
 */
const eventOverheadBytes = 64

/** A text has at most three bytes for each of its characters. */
const characterBytesMax = 3

type Events = Pick<SentAppend, 'payloads' | 'attributes' | 'changes'>

/** How many bytes the events of an append count for; at least as many as they have in a message. */
export function bytesOf({
  payloads,
  attributes,
  keys,
  unless,
  changes,
  idempotency,
  also,
}: Events & StreamedAppend): number {
  let bytes = payloads.length * eventOverheadBytes
  for (const { length } of payloads) bytes += length
  for (const own of attributes ?? []) if (own !== undefined) bytes += characterBytesMax * own.size
  for (const { key, fingerprint = '' } of keys ?? [])
    bytes += characterBytesMax * (key.length + fingerprint.length)
  for (const { types = [], tags = [] } of unless?.match ?? []) {
    for (const { length } of [...types, ...tags])
      bytes += eventOverheadBytes + characterBytesMax * length
  }
  if (changes !== undefined) bytes += characterBytesMax * bytesOfChanges(changes)
  if (idempotency !== undefined) {
    const { idempotencyKey, fingerprint = '' } = idempotency
    bytes += characterBytesMax * (idempotencyKey.length + fingerprint.length)
  }
  for (const part of also ?? []) {
    bytes += bytesOf(part) + characterBytesMax * part.topic.length + eventOverheadBytes
  }
  return bytes
}

/**
 * The lane of a group, as the queue uses it; `AppendLane` implements it. It is `ready` if its next group may be sent,
 * and `listed` while the queue knows that. A `barrier` is a group in flight that the server may refuse because of one
 * of its callers, so nothing may follow it until its response.
 */
export interface Lane {
  listed: boolean
  readonly ready: boolean
  readonly barrier: Group | undefined
  take(): Group
  settle(group: Group, outcome: GroupOutcome): void
  split(group: Group): void
}

export class Group {
  readonly lane: Lane
  part: StreamedAppend & {
    payloads: Uint8Array[]
    attributes: (EventAttributes | undefined)[] | undefined
  }
  /** In the order of their payloads, including callers that no longer wait. */
  readonly #members: Member[] = []
  /** What each caller schedules and unschedules, if the group does that. */
  #changes: Map<Member, ScheduleChanges> | undefined
  readonly #counter: CallerCount
  /** True if the appends of further callers may join the group. */
  readonly gathers: boolean
  bytes: number
  /** Time at which the client gives up, on the connection's clock in milliseconds. */
  readonly deadline: number
  /** Called once the outcome of the append is known. */
  done: ((outcome: GroupOutcome) => void) | undefined
  /** Number of times it was sent, without those that the server refused. */
  sends = 0
  /** The last refusal. */
  refusal: GoetheError | undefined
  /** Number of groups that must be sent first, because they share a topic with it, or because both have a time. */
  waitsFor = 0
  /** The groups that wait for this one. */
  followers: Group[] | undefined
  /** Number of members that still wait. */
  #waiting = 0

  constructor(
    lane: Lane,
    part: StreamedAppend,
    gathers: boolean,
    deadline: number,
    counter: CallerCount,
  ) {
    this.lane = lane
    this.part = { ...part, payloads: [], attributes: undefined }
    if (part.changes !== undefined) this.part.changes = { removed: [], added: [] }
    this.gathers = gathers
    this.deadline = deadline
    this.#counter = counter
    this.bytes = appendOverheadBytes + characterBytesMax * part.topic.length
  }

  get waiting(): number {
    return this.#waiting
  }

  get largestPayloadBytes(): number {
    return this.part.payloads.reduce((bytes, { length }) => Math.max(bytes, length), 0)
  }

  get size(): number {
    return this.#members.length
  }

  add(member: Member, { payloads, attributes, changes }: Events, bytes: number): void {
    member.group = this
    this.#members.push(member)
    const { part } = this
    if (attributes !== undefined) part.attributes ??= part.payloads.map(() => undefined)
    for (const payload of payloads) part.payloads.push(payload)
    if (part.attributes !== undefined) {
      for (let index = 0; index < payloads.length; index++) {
        part.attributes.push(attributes?.[index])
      }
    }
    if (changes !== undefined) {
      ;(this.#changes ??= new Map()).set(member, changes)
      join(part.changes!, changes)
    }
    this.bytes += bytes
    this.#waiting++
    this.#counter.callers++
  }

  /** Removes a caller that gives up, and also its events if the group was not sent yet. */
  leave(member: Member, error: GoetheError): void {
    if (this.sends === 0) {
      const at = this.#members.indexOf(member)
      let first = 0
      for (let index = 0; index < at; index++) first += this.#members[index]!.count
      this.#members.splice(at, 1)
      this.part.payloads.splice(first, member.count)
      this.part.attributes?.splice(first, member.count)
      this.part.attributes = unlessAllAbsent(this.part.attributes)
      if (this.#changes?.delete(member) === true) {
        this.part.changes = { removed: [], added: [] }
        for (const changes of this.#changes.values()) join(this.part.changes, changes)
      }
    }
    this.#release(member)
    member.reject(error)
  }

  /** Records a refusal: the group counts as not sent, and may be sent again. */
  refused(refusal: GoetheError): void {
    this.sends--
    this.refusal = refusal
  }

  resolve(receipt: StreamedReceipt): void {
    const { topic } = this.part
    const { durability, also } = receipt
    let { firstId, firstSequence } = receipt
    if (this.#members.length === 1) {
      const member = this.#members[0]!
      if (!this.#release(member)) return
      const repeated = receipt.repeated && member.ownProducer
      const { count } = receipt
      member.resolve(
        also === undefined
          ? new AppendReceipt(topic, firstId, firstSequence, count, durability, repeated)
          : { ...receipt, topic, repeated },
      )
      return
    }
    for (const member of this.#members) {
      const { count } = member
      if (this.#release(member)) {
        member.resolve(new AppendReceipt(topic, firstId, firstSequence, count, durability, false))
      }
      firstId += BigInt(count)
      firstSequence += count
    }
  }

  /** Rejects all callers, each with its own error object. */
  reject({ code, message, cause, details }: GoetheError): void {
    for (const member of this.#members) {
      if (this.#release(member)) {
        member.reject(asThrown(new GoetheError(code, message, { cause, details })))
      }
    }
  }

  /** Splits the group into one append for each waiting caller. */
  split(): Group[] {
    let first = 0
    const alone: Group[] = []
    for (const member of this.#members) {
      const end = first + member.count
      const payloads = this.part.payloads.slice(first, end)
      const attributes = unlessAllAbsent(this.part.attributes?.slice(first, end))
      first = end
      if (!this.#release(member)) continue
      const changes = this.#changes?.get(member)
      const part = { ...this.part, payloads, attributes, changes, producer: undefined }
      const group = new Group(this.lane, part, false, this.deadline, this.#counter)
      group.add(member, part, bytesOf(part))
      alone.push(group)
    }
    if (alone.length > 0) alone.at(-1)!.followers = this.followers?.splice(0)
    return alone
  }

  /** Returns false if the caller already has its result. */
  #release(member: Member): boolean {
    if (member.group !== this) return false
    member.group = undefined
    this.#waiting--
    this.#counter.callers--
    return true
  }
}

function join(all: ScheduleChanges, { removed, added }: ScheduleChanges): void {
  for (const name of removed) all.removed.push(name)
  for (const entry of added) all.added.push(entry)
}

function unlessAllAbsent<Value>(values: Value[] | undefined): Value[] | undefined {
  return values?.some((value) => value !== undefined) === true ? values : undefined
}
