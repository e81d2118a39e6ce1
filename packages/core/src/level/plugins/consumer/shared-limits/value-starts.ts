/**
 * The recent starts of each value of `limitEach`, for all consumers of a log. A delivery leaves only when its start is
 * stored, so a restart resets no rate. Each value has a record of its own, so a start costs the same with any number of
 * values. The record goes when its windows are empty. A *start* is that of a job, and a *window* has the starts within
 * the `perMs` of one rate.
 *
 * Memory and the store know a value only by a hash. That could still confirm a guess, so a redaction deletes the record.
 */
import type { LimitNumbers } from '../../../../contract/consumer/limit-options.js'
import { endOfHash, hashWith } from '../../../../contract/format/label-hash.js'
import { limitedValuesMax, queueBytesPerPayload } from '../../../../contract/limits.js'
import { PriorityQueue } from '../../../priority-queue.js'
import type { StoreOperation } from '../../../store/store.js'
import { reading } from '../../../store/stored-entry.js'
import { expiredValuesPerSweep, limitCorrectionMs, valueSweepMs } from '../tuning.js'
import { WakeTimer } from '../wake-timer.js'
import { decodeLimit, encodeLimit, momentOf } from './limit-record.js'
import { type LimitContext, withStarts } from './limit-store.js'
import { RecentStarts } from './recent-starts.js'

/** The rates that apply to each value of one consumer. */
export interface ValueRates {
  /** The `hashOf` the consumer's name with its topics. */
  readonly consumerHash: string
  readonly by: string
  readonly definitions: readonly LimitNumbers[]
}

/** A start that counts against the rate, although its program has not received the event yet. */
export interface ReservedStart {
  readonly stored: Promise<void>
  /** Begins its window, unless the program has certainly not received the event. Call it once. */
  end(isUsed: boolean): void
}

interface Value {
  /** The hash of its consumer, and its own. */
  readonly id: string
  readonly starts: RecentStarts
  /** The rates that `starts` knows. */
  rates: ValueRates | undefined
  /** Number of its reserved starts. */
  starting: number
  /** When a sweep looks at it next. */
  sweepMs: number
  /** True from a redaction of the value until its next start. Only memory has its starts then. */
  isErased: boolean
}

const keyStart = 'starts:'
const hashLength = 16

export class ValueStarts {
  readonly #context: LimitContext
  readonly #values = new Map<string, Value>()
  /** Number of values, by the hash of their consumer. */
  readonly #counts = new Map<string, number>()
  readonly #expiries = new PriorityQueue<Value>(({ sweepMs }) => sweepMs)
  readonly #timer: WakeTimer
  /** The ids whose records the next write stores or deletes. */
  #changed = new Set<string>()
  #nextWrite: Promise<void> | undefined
  #loading: Promise<void> | undefined
  #isStopped = false

  constructor(context: LimitContext) {
    this.#context = context
    this.#timer = new WakeTimer(context.clock, context.elapsedMs, () => this.#sweep(), 'background')
  }

  /** Wait for it before any other call. Rejects with GOETHE_CORRUPT if a record is damaged. */
  load(): Promise<void> {
    return (this.#loading ??= this.#load().catch((error: unknown) => {
      this.#loading = undefined
      throw error
    }))
  }

  /** True if the consumer has so many values with recent starts that others must wait. */
  isFull({ consumerHash }: ValueRates): boolean {
    return (this.#counts.get(consumerHash) ?? 0) >= limitedValuesMax
  }

  /** Undefined if the value may start a job now. Otherwise, ask again at this time, or when a reserved start ends. */
  waitUntilMs(rates: ValueRates, key: string): number | undefined {
    const nowMs = this.#context.elapsedMs()
    const value = this.#values.get(idOf(rates, key))
    if (value === undefined) return this.isFull(rates) ? this.#nextSweepMs(nowMs) : undefined
    const starts = startsUnder(rates, value)
    return starts.left(nowMs) > value.starting ? undefined : starts.nextExpiryMs
  }

  reserve(rates: ValueRates, key: string): ReservedStart {
    const { elapsedMs } = this.#context
    const id = idOf(rates, key)
    const value = this.#values.get(id) ?? this.#add(id, new RecentStarts())
    startsUnder(rates, value)
    value.starting++
    value.isErased = false
    const reservedMs = elapsedMs()
    const end = (isUsed: boolean): void => {
      value.starting--
      if (isUsed) value.starts.add(elapsedMs())
      // The record has a start that never came, or one that came later than it says.
      if (!isUsed || elapsedMs() > reservedMs + limitCorrectionMs) void this.#store(id)
    }
    return { stored: this.#store(id), end }
  }

  /** Deletes the records of the values that these tags are, for any consumer. Their rates hold until the log closes. */
  async erase(tags: Iterable<string>): Promise<void> {
    await this.load()
    if (this.#values.size === 0) return
    const writes = new Set<Promise<void>>()
    for (const tag of tags) {
      // The name of a tag may contain colons too.
      for (const { index } of tag.matchAll(/:/g)) {
        for (const consumerHash of this.#counts.keys()) {
          const value = this.#values.get(idOf({ consumerHash, by: tag.slice(0, index) }, tag))
          if (value === undefined) continue
          value.isErased = true
          writes.add(this.#store(value.id))
        }
      }
    }
    await Promise.all(writes)
  }

  /** Does what `erase` does for all values of these consumers, each of which is named with its topics. */
  async eraseOf(names: readonly string[]): Promise<void> {
    await this.load()
    const hashes = new Set(names.map(hashOf).filter((hash) => this.#counts.has(hash)))
    if (hashes.size === 0) return
    const writes = new Set<Promise<void>>()
    for (const value of this.#values.values()) {
      if (!hashes.has(value.id.slice(0, hashLength))) continue
      value.isErased = true
      writes.add(this.#store(value.id))
    }
    await Promise.all(writes)
  }

  /** Leaves the records as they are from now on. */
  stop(): void {
    this.#isStopped = true
    this.#timer.stop()
  }

  async #load(): Promise<void> {
    const { store } = this.#context
    const { meta } = store.keyspaces
    for await (const [key, bytes] of store.scan(meta.rangeOf(keyStart))) {
      const id = meta.text(key).slice(keyStart.length)
      const record = reading('meta', key, undefined, () =>
        decodeLimit(bytes, momentOf(this.#context)),
      )
      const starts = new RecentStarts()
      starts.restore(record.windows)
      if (!this.#values.has(id)) this.#add(id, starts)
    }
  }

  #add(id: string, starts: RecentStarts): Value {
    const value: Value = { id, starts, rates: undefined, starting: 0, sweepMs: 0, isErased: false }
    this.#values.set(id, value)
    this.#count(id, 1)
    this.#sweepLater(value, this.#context.elapsedMs())
    return value
  }

  #count(id: string, change: number): void {
    const consumerHash = id.slice(0, hashLength)
    const count = (this.#counts.get(consumerHash) ?? 0) + change
    if (count > 0) this.#counts.set(consumerHash, count)
    else this.#counts.delete(consumerHash)
  }

  #sweepLater(value: Value, nowMs: number): void {
    value.sweepMs = Math.max(value.starts.lastExpiryMs, nowMs + valueSweepMs)
    this.#expiries.add(value)
    if (!this.#isStopped) this.#timer.wakeAt(value.sweepMs)
  }

  #nextSweepMs(nowMs: number): number {
    return Math.max(this.#expiries.first?.sweepMs ?? Infinity, nowMs + valueSweepMs)
  }

  /** Removes the values whose windows are empty. */
  #sweep(): void {
    const nowMs = this.#context.elapsedMs()
    for (let left = expiredValuesPerSweep; left > 0; left--) {
      if ((this.#expiries.first?.sweepMs ?? Infinity) > nowMs) break
      const value = this.#expiries.take()!
      if (value.starting > 0 || value.starts.lastExpiryMs > nowMs) this.#sweepLater(value, nowMs)
      else {
        this.#values.delete(value.id)
        this.#count(value.id, -1)
        void this.#store(value.id)
      }
    }
    const hasMore = (this.#expiries.first?.sweepMs ?? Infinity) <= nowMs
    this.#timer.stop()
    this.#timer.wakeAt(hasMore ? nowMs + 1 : this.#nextSweepMs(nowMs))
  }

  /** Calls share one write until its commit begins. Only a delivery needs to hear of a failure. */
  #store(id: string): Promise<void> {
    if (this.#isStopped || this.#context.onlyReads()) return Promise.resolve()
    this.#changed.add(id)
    if (this.#nextWrite !== undefined) return this.#nextWrite
    const write = (this.#nextWrite = this.#write())
    write.catch(() => {
      if (this.#nextWrite === write) this.#nextWrite = undefined
    })
    return write
  }

  async #write(): Promise<void> {
    const operations = (): StoreOperation[] => {
      const changed = [...this.#changed]
      this.#changed = new Set()
      this.#nextWrite = undefined
      return changed.map((id) => this.#operationOf(id))
    }
    // The commit must not begin before `#nextWrite` is set.
    await Promise.resolve()
    await this.#context.committer.commit({ parts: [], bytes: queueBytesPerPayload, operations })
  }

  #operationOf(id: string): StoreOperation {
    const key = this.#context.store.keyspaces.meta.key(keyStart + id)
    const value = this.#values.get(id)
    if (value === undefined || value.isErased) return { type: 'del', key }
    const moment = momentOf(this.#context)
    const recent = value.starts.windows(moment.nowMs)
    // The reserved starts are stored as if they came at the latest time for which they are valid.
    const windows = withStarts(recent, value.starting, moment.nowMs + limitCorrectionMs)
    return { type: 'put', key, value: encodeLimit({ slots: new Map(), windows }, moment) }
  }
}

/** Two hashes of 32 bits with different factors, in hexadecimal digits. */
export function hashOf(text: string): string {
  let [one, other] = [0x811c9dc5, 0x9dc5811c]
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at)
    one = hashWith(one, unit)
    other = endOfHash(other ^ unit)
  }
  return [endOfHash(one), other]
    .map((hash) => hash.toString(16).padStart(hashLength / 2, '0'))
    .join('')
}

function idOf({ consumerHash, by }: Pick<ValueRates, 'consumerHash' | 'by'>, key: string): string {
  return consumerHash + hashOf(`${by}\n${key}`)
}

function startsUnder(rates: ValueRates, value: Value): RecentStarts {
  if (value.rates !== rates) value.starts.define(rates.definitions)
  value.rates = rates
  return value.starts
}
