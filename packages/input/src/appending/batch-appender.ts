/**
 * Appends a long stream of events in batches. Consecutive events of one topic become one append.
 *
 * Each batch is atomic, and is sent only after the previous one is stored. The next one collects
 * events meanwhile. So, whatever fails, the log has the first events of the stream and no others,
 * and a caller that continues after them appends nothing twice.
 */
import { type AppendConditions, type EventLogApi, type Receipt, isGoetheError } from '@goethe/core'
import type { InputEvent } from '../events/new-event.js'
import { type BatchRow, entriesOf, expectingRowsOf } from './batch.js'
import { hasConcurrentImport } from './concurrent-import.js'
import { type RefusedRowError, isRowRefusal, refusalOf } from './row-refusal.js'

/** The largest number of events and bytes in a batch. A single event may be larger. */
const batchEventsMax = 4000
const batchBytesMax = 1024 * 1024

/** What was appended. */
export interface Appended {
  count: number
  /** How many events the log has skipped, because it had their keys. */
  skipped: number
  topics: Set<string>
  first: Receipt | undefined
  last: Receipt | undefined
}

type Log = Pick<EventLogApi, 'appendAll' | 'read'>

/** Conditions for a stream of events. */
type StreamConditions = Pick<AppendConditions, 'expect' | 'unless'>

export class BatchAppender {
  readonly appended: Appended = {
    count: 0,
    skipped: 0,
    topics: new Set(),
    first: undefined,
    last: undefined,
  }
  readonly #log: Log
  /** The batch that is being appended. Never rejects. */
  #inFlight: Promise<void> | undefined
  /** Whether to send the collected events as soon as no batch is being appended. */
  #isDue = false
  #failure: { error: unknown } | undefined
  readonly #onRefused: (error: RefusedRowError) => void
  #rows: BatchRow[] = []
  /** Whether other programs append to the topics. Events with a time then expect nothing, or they might never get in. */
  #sharesTopics = false
  /** Release 0.14 and its schema in PostgreSQL take only one time for each entry. */
  #isTimeOfEntry = false
  #bytes = 0
  /** The conditions of the next batch. */
  #conditions: StreamConditions

  /**
   * The conditions apply to the first event. Each later event is appended only if `expect` and
   * `unless` still hold, apart from the events of this stream before it.
   *
   * `onRefused` gets each row that a schema or its key keeps out, after the rows before it are stored. Unless it
   * throws, the stream goes on. Default: it throws.
   */
  constructor(
    log: Log,
    conditions: StreamConditions = {},
    onRefused = (error: RefusedRowError): void => {
      throw error
    },
  ) {
    this.#onRefused = onRefused
    this.#log = log
    this.#conditions = conditions
  }

  /**
   * Adds an event to the current batch. Returns a promise if the batch is full, or if an append has failed. `place`
   * says for messages where the event is in the input. `sequence` is the one that the topic should have before the
   * event. With it, a concurrent import of the same stream stops this one.
   */
  add(event: InputEvent, place: string, sequence?: number): Promise<void> | undefined {
    if (this.#failure !== undefined) return Promise.reject(this.#failure.error as Error)
    if (this.#rows.length >= batchEventsMax || this.#bytes >= batchBytesMax) {
      return this.settle().then(() => {
        this.flush()
        return this.add(event, place, sequence)
      })
    }
    this.#rows.push({ event, place, sequence })
    this.#bytes += event.payload.length + (event.attributes?.size ?? 0)
    return undefined
  }

  /** Sends the collected events without waiting for more. */
  flush(): void {
    this.#isDue = true
    if (this.#inFlight === undefined) this.#sendCollected()
  }

  /** Sends the remaining events, and waits until all are stored. Rejects with the first error. */
  async finish(): Promise<Appended> {
    this.flush()
    await this.settle()
    if (this.#failure !== undefined) throw this.#failure.error
    return this.appended
  }

  /** Waits until nothing is being appended. Does not reject if an append fails. */
  async settle(): Promise<void> {
    while (this.#inFlight !== undefined) await this.#inFlight
  }

  #sendCollected(): void {
    this.#isDue = false
    if (this.#failure !== undefined || this.#rows.length === 0) return
    const rows = this.#rows
    this.#rows = []
    this.#bytes = 0
    this.#inFlight = this.#send(rows)
      .catch((error: unknown) => void (this.#failure ??= { error }))
      .finally(() => {
        this.#inFlight = undefined
        if (this.#isDue) this.#sendCollected()
      })
  }

  /** The log does not say which row it refuses, so halves of the batch find it. */
  async #send(rows: readonly BatchRow[]): Promise<void> {
    try {
      this.#count(rows, await this.#append(rows))
    } catch (error) {
      if (!isRowRefusal(error, rows)) throw error
      if (rows.length === 1) return this.#onRefused(refusalOf(rows[0]!, error))
      await this.#send(rows.slice(0, rows.length >> 1))
      await this.#send(rows.slice(rows.length >> 1))
    }
  }

  async #append(rows: readonly BatchRow[]): Promise<Receipt[]> {
    // These rows make their entry expect a sequence, so that a concurrent import of the same stream causes a conflict.
    const expecting = expectingRowsOf(rows).filter(
      ({ event }) => !this.#sharesTopics || event.time === undefined,
    )
    const entries = entriesOf(rows, expecting, this.#isTimeOfEntry)
    // With conditions, all events have one topic and no times, so a batch is a single append.
    const { expect, unless } = this.#conditions
    if (expect !== undefined) entries[0]!.expect = expect
    if (unless !== undefined) entries[0]!.unless = unless
    try {
      return await this.#log.appendAll(entries)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_FORMAT') && !this.#isTimeOfEntry) {
        this.#isTimeOfEntry = true
        return this.#append(rows)
      }
      const mayShare = expecting.length > 0 && isGoetheError(error, 'GOETHE_CONFLICT')
      if (!mayShare || this.#sharesTopics || (await hasConcurrentImport(this.#log, expecting)))
        throw error
      this.#sharesTopics = true
      return this.#append(rows)
    }
  }

  #count(rows: readonly BatchRow[], receipts: readonly Receipt[]): void {
    const { appended } = this
    const before = appended.count
    for (const receipt of receipts) {
      if (receipt.count === 0) continue
      appended.count += receipt.count
      appended.topics.add(receipt.topic)
      appended.first ??= receipt
      appended.last = receipt
    }
    appended.skipped += rows.length - (appended.count - before)
    // The log checks no condition for a batch without new events.
    if (appended.count > before)
      this.#conditions = conditionsAfter(this.#conditions, appended.last!)
  }
}

/** Returns the conditions of a stream for the events after a receipt. */
function conditionsAfter(
  { expect, unless }: StreamConditions,
  { lastId, lastSequence }: Receipt,
): StreamConditions {
  return {
    ...(expect !== undefined && { expect: lastSequence }),
    ...(unless !== undefined && { unless: { ...unless, after: lastId } }),
  }
}
