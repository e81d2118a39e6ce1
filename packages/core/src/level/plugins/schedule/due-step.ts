/**
 * Plans one commit that appends due events and deletes their entries. It runs while no other commit is in
 * flight, so a condition is decided at the moment when its event gets an id. The same commit moves a recurring
 * event to its next time.
 *
 * A scheduled event has two entries: its record, by its *name* (topic and key), and an entry by its *position*, a text
 * that sorts by the due time. A `Due` is that second entry.
 */
import type { LogEvent } from '../../../contract/api/log-event.js'
import type { AppendPart, CheckedConflict } from '../../../contract/append/append-part.js'
import { checkConflict } from '../../../contract/append/conflict-check.js'
import { FreshEvents } from '../../append/fresh-events.js'
import { termsOf } from '../../../contract/arguments/event-query.js'
import { partsOfName, positionOf } from '../../../contract/arguments/waiting-position.js'
import { type Clock, elapsedMsOf } from '../../../contract/clock.js'
import { type GoetheError, isGoetheError } from '../../../contract/errors.js'
import type { BytePool } from '../../../contract/format/byte-pool.js'
import {
  type WaitingRecord,
  decodeWaiting,
  encodeWaiting,
} from '../../../contract/format/waiting-record.js'
import {
  dueBytesMax,
  dueConditionsMax,
  dueConditionsMsMax,
  dueEventsMax,
  dueTermsMax,
} from './tuning.js'
import type { TopicStates } from '../../state/topic-state.js'
import type { Store, StoreOperation } from '../../store/store.js'
import { decoded, reading } from '../../store/stored-entry.js'
import {
  type Due,
  deleteWaiting,
  dueAt,
  dueKey,
  dueRange,
  poolFor,
  putWaiting,
  readDue,
  waitingKey,
} from '../../store/waiting-entries.js'
import type { Calendar } from '../../../contract/schedule/calendar.js'
import { type DueOccurrence, occurrenceOf } from '../../../contract/schedule/occurrence.js'
import { type Setback, timeAfterSetback } from '../../../contract/schedule/wrong-clock.js'

export interface DueContext {
  store: Store
  states: TopicStates
  clock: Clock
  /** Finds the first stored event that matches an `unless`, and so prevents the append of its scheduled event. */
  findConflict(conflict: CheckedConflict): Promise<LogEvent | undefined>
}

/** The time that an event gets, and the time up to which its occurrences are due. */
interface Moment {
  time: bigint
  untilMs: number
}

export class DueStep {
  readonly parts: AppendPart[] = []
  readonly operations: StoreOperation[] = []
  /** The next occurrences of recurring events. */
  readonly added: Due[] = []
  /** True if the step removes a scheduled event, also one that it does not append. */
  removesWaiting = false
  /** The first event that the step leaves for later; undefined if there is none. */
  next: Due | undefined
  /** Why the step has passed over an event, which goes on waiting. */
  failure: GoetheError | undefined
  /** The time of the first such event. */
  stuckMs = Infinity
  readonly #context: DueContext
  /** The events that this step appends, which its later conditions must see. Undefined before the first condition. */
  #fresh: FreshEvents | undefined
  /** What conditions and recurrences have cost so far. */
  readonly #spent = { conditions: 0, terms: 0, ms: 0 }
  readonly #pool: BytePool
  readonly #calendar: Calendar

  constructor(context: DueContext, calendar: Calendar) {
    this.#calendar = calendar
    this.#context = context
    this.#pool = poolFor(context.store)
  }

  /** Takes the first events from a position on whose time is not after `untilMs`. */
  async plan(from: string, untilMs: number): Promise<void> {
    const { store, clock } = this.#context
    const dues = await this.#find(from, untilMs)
    const keys = dues.map(({ name }) => waitingKey(store, name, this.#pool))
    const records = await store.getMany(keys)
    const now = clock.now()
    for (const [index, due] of dues.entries()) {
      const { conditions, terms, ms } = this.#spent
      if (conditions === dueConditionsMax || terms >= dueTermsMax || ms >= dueConditionsMsMax) {
        this.next = due
        return
      }
      try {
        const record = recordAt(due, keys[index]!, records[index])
        // An append with a time keeps its order in the commit, and a slow clock gives it no early id.
        const at = BigInt(due.atMs) * 1_000_000n
        const moment = { time: at > now ? at : now, untilMs }
        if (record !== undefined) await this.#take(due, record, moment)
        else this.operations.push({ type: 'del', key: dueKey(store, due.position) })
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_CORRUPT') && !isGoetheError(error, 'GOETHE_FORMAT'))
          throw error
        this.failure ??= error
        this.stuckMs = Math.min(this.stuckMs, due.atMs)
      }
    }
  }

  /** Takes the event at a position, if one waits there, whatever its time. Events up to `untilMs` are due. */
  async planOne(position: string, untilMs: number): Promise<void> {
    const { store, clock } = this.#context
    const due = dueAt(position, 0)
    const key = waitingKey(store, due.name)
    const record = recordAt(due, key, await store.get(key))
    if (record !== undefined) await this.#take(due, record, { time: clock.now(), untilMs })
  }

  /**
   * After the clock was set back, reschedules the recurring events that the wrong time has put far ahead. It takes one
   * batch of them, from a position on.
   */
  async planSetback(from: string, setback: Setback): Promise<void> {
    const { store } = this.#context
    const dues = await this.#find(from, Infinity)
    const records = await store.getMany(dues.map(({ name }) => waitingKey(store, name)))
    for (const [index, { name, position }] of dues.entries()) {
      const bytes = records[index]
      const record = bytes && decoded(() => decodeWaiting(bytes))
      // The step that takes a damaged event reports it.
      if (record instanceof Error || record?.recurrence === undefined) continue
      if (positionOf(name, record) !== position) continue
      const atMs = timeAfterSetback(this.#calendar, record.recurrence, record.atMs, setback)
      if (atMs === undefined) continue
      this.removesWaiting = true
      this.operations.push(...deleteWaiting(store, name, position, this.#pool))
      this.#waitAgain(name, record, atMs)
    }
  }

  async #find(from: string, untilMs: number): Promise<Due[]> {
    const { store } = this.#context
    const dues: Due[] = []
    let bytes = 0
    const range = dueRange(store, from)
    for await (const entries of store.scan(range).batches()) {
      for (const entry of entries) {
        const due = readDue(store, entry)
        if (due.atMs > untilMs || dues.length === dueEventsMax || bytes >= dueBytesMax) {
          this.next = due
          return dues
        }
        dues.push(due)
        bytes += due.recordBytes
      }
    }
    return dues
  }

  async #take(due: Due, record: WaitingRecord, { time, untilMs }: Moment): Promise<void> {
    const { store, states } = this.#context
    const { name, position } = due
    const { topic } = partsOfName(name)
    const { payload, unless, recurrence } = record
    const occurrence = recurrence && this.#occurrence(name, record, untilMs)
    const { attributes } = occurrence ?? record
    if (unless === undefined || !(await this.#isPrevented(checkConflict(topic, unless)))) {
      if (states.loadNow(topic) === undefined) await states.load(topic)
      const part = {
        topic,
        payloads: [payload],
        attributes: attributes && [attributes],
        expect: undefined,
        producer: undefined,
        time,
        isDue: true as const,
      }
      this.parts.push(part)
      this.#fresh?.add(part)
    }
    this.removesWaiting = true
    this.operations.push(...deleteWaiting(store, name, position, this.#pool))
    if (occurrence?.nextMs !== undefined) this.#waitAgain(name, record, occurrence.nextMs)
  }

  #occurrence(name: string, record: WaitingRecord, untilMs: number): DueOccurrence {
    const elapsedMs = elapsedMsOf(this.#context.clock)
    const begunMs = elapsedMs()
    try {
      return occurrenceOf(this.#calendar, name, record, untilMs)
    } finally {
      this.#spent.ms += elapsedMs() - begunMs
    }
  }

  #waitAgain(name: string, record: WaitingRecord, atMs: number): void {
    const time = { atMs, order: record.order }
    const position = positionOf(name, time)
    const bytes = encodeWaiting(this.#pool, time, record)
    this.operations.push(...putWaiting(this.#context.store, name, position, bytes, this.#pool))
    this.added.push(dueAt(position, bytes.length))
  }

  async #isPrevented(conflict: CheckedConflict): Promise<boolean> {
    const elapsedMs = elapsedMsOf(this.#context.clock)
    const begunMs = elapsedMs()
    this.#spent.conditions++
    this.#spent.terms += termsOf(conflict.query?.items ?? [])
    if (this.#fresh === undefined) {
      this.#fresh = new FreshEvents()
      for (const part of this.parts) this.#fresh.add(part)
    }
    try {
      const found = this.#fresh.find(conflict) ?? (await this.#context.findConflict(conflict))
      return found !== undefined
    } finally {
      this.#spent.ms += elapsedMs() - begunMs
    }
  }
}

/** Undefined if the event is gone, or waits at another position. */
function recordAt(
  { name, position }: Due,
  key: Uint8Array,
  bytes: Uint8Array | undefined,
): WaitingRecord | undefined {
  const record = bytes && reading('meta', key, partsOfName(name).topic, () => decodeWaiting(bytes))
  return record !== undefined && positionOf(name, record) === position ? record : undefined
}
