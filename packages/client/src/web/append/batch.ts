/**
 * The appends of one request: one with conditions, or several without. A part is a caller's append to one topic, and an
 * entry is what the request has for one topic, which may join several parts.
 */
import type { Durability } from '@goethe/core'
import { type AppendPart, AppendReceipt } from '@goethe/core/internal/append'
import { hasTime, isRepeatable } from '../../append/append-traits.js'
import type { NumberedAppend } from '../../append/producer-pool.js'
import type { WebRequest } from '../requests.js'
import { appendRequest } from './append-request.js'

/** An append that the program waits for. */
export interface Call {
  readonly parts: readonly AppendPart[]
  /** It must not overtake an earlier call that has one of these topics. */
  readonly topics: readonly string[]
  /** True if it has no conditions except perhaps a time, so that others may share its request. */
  readonly gathers: boolean
  readonly bytes: number
  /** On the clock of the client, in milliseconds. */
  readonly deadline: number
  resolve(receipts: AppendReceipt[]): void
  reject(error: unknown): void
}

export interface ReceiptJson {
  firstId: string
  firstSequence: number
  count: number
  durability: Durability
  repeated: boolean
}

/** Where the events of a part are: in which entry, and behind how many others. */
interface EntryOffset {
  readonly entry: number
  readonly before: number
}

export class Batch {
  /** The first entry, and `also` the others, so that they can get a producer. */
  part: NumberedAppend
  readonly calls: readonly Call[]
  readonly #offsets = new Map<AppendPart, EntryOffset>()

  constructor(calls: readonly Call[]) {
    this.calls = calls
    const [first, ...others] = calls[0]!.gathers ? this.#gathered() : this.#alone()
    this.part = others.length === 0 ? first! : ({ ...first!, also: others } as NumberedAppend)
  }

  get deadline(): number {
    return this.calls[0]!.deadline
  }

  get request(): WebRequest {
    return appendRequest(this.entries)
  }

  get entries(): AppendPart[] {
    const { also = [], ...first } = this.part
    return [first, ...also] as AppendPart[]
  }

  /** Gives each caller its part of the receipts. */
  resolve(receipts: readonly ReceiptJson[]): void {
    for (const { parts, resolve } of this.calls) {
      // True if the caller has named a producer or keys. It then gets the log's own `count` and `repeated`.
      const isNamed = parts.some(isRepeatable)
      const own = parts.map((part) => {
        const { entry, before } = this.#offsets.get(part)!
        const { firstId, firstSequence, count, durability, repeated } = receipts[entry]!
        return new AppendReceipt(
          part.topic,
          BigInt(firstId) + BigInt(before),
          firstSequence + before,
          isNamed ? count : part.payloads.length,
          durability,
          // The client's own retries are nobody's business.
          repeated && isNamed,
        )
      })
      resolve(own)
    }
  }

  /** The calls of two batches of half the size. */
  halves(): Batch['calls'][] {
    const middle = this.calls.length >> 1
    return [this.calls.slice(0, middle), this.calls.slice(middle)]
  }

  #alone(): readonly AppendPart[] {
    const { parts } = this.calls[0]!
    for (const [entry, part] of parts.entries()) this.#offsets.set(part, { entry, before: 0 })
    return parts
  }

  /**
   * One entry for each topic, because a server remembers only the last sequences of a producer. Events
   * with a time of their own need an entry of their own.
   */
  #gathered(): AppendPart[] {
    const entries: AppendPart[][] = []
    const lastOf = new Map<string, number>()
    const counts: number[] = []
    for (const part of this.calls.flatMap(({ parts }) => parts)) {
      const { topic, payloads } = part
      const last = lastOf.get(topic)
      const joins = last !== undefined && !hasTime(part) && !hasTime(entries[last]![0]!)
      const entry = joins ? last : entries.push([]) - 1
      lastOf.set(topic, entry)
      const before = counts[entry] ?? 0
      this.#offsets.set(part, { entry, before })
      entries[entry]!.push(part)
      counts[entry] = before + payloads.length
    }
    return entries.map(joined)
  }
}

function joined(parts: readonly AppendPart[]): AppendPart {
  const hasAttributes = parts.some(({ attributes }) => attributes !== undefined)
  return {
    ...parts[0]!,
    payloads: parts.flatMap(({ payloads }) => payloads),
    attributes: hasAttributes
      ? parts.flatMap(({ payloads, attributes }) => attributes ?? payloads.map(() => undefined))
      : undefined,
    changes: parts[0]!.changes && {
      removed: parts.flatMap(({ changes }) => changes!.removed),
      added: parts.flatMap(({ changes }) => changes!.added),
    },
  }
}
