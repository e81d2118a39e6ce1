/**
 * The history of an open log, which tells whether the log includes the state that a point names. A history is a series
 * of spans, and a span records what one opening of the log has changed. Only the last span is in memory. A lineage is a
 * view of the spans as of one moment.
 *
 * A span counts changes, which concern cursors and scheduled events, and edits, such as trims. An import may store
 * marks, which are placeholders for what damage has destroyed. Such a loss gives the points from there on another name,
 * so that a log that still has the events denies them.
 *
 * A *bare* point has only an id, and the empty name, because its span is unknown. Events are *untold* if an earlier
 * version has taken part in their import, so that the spans may not cover them. The point of an event has no `changes`.
 */
import type { HistoryResult } from '../../contract/api/history-api.js'
import type { CheckedHistory } from '../../contract/arguments/history-options.js'
import {
  type Point,
  barePoint,
  pointOfText,
  textOfPoint,
} from '../../contract/arguments/history-point.js'
import { GoetheError, isGoetheError } from '../../contract/errors.js'
import { isRecordMark } from '../../contract/format/marked-ranges.js'
import type { Span } from '../../contract/format/span-record.js'
import type { DatabaseSnapshot } from '../store/database.js'
import { compareBytes, isWithin } from '../store/keyspace.js'
import { type ImportMeta, decodeImport } from '../store/meta.js'
import type { Store } from '../store/store.js'
import {
  type Lineage,
  beforeEdits,
  endPoint,
  eventPoint,
  hasOnlyEdits,
  includes,
  isUntold,
  mayReach,
  reachesLoss,
} from '../../contract/history/lineage.js'
import { type NewLoss, lossOfMarks, withLoss } from '../../contract/history/losses.js'
import { numberOfKey, spanKey, spanOfEntry, spansRange, unmarkedSpanName } from './span-entries.js'

export class StoredHistory {
  readonly #store: Store
  readonly #lastId: () => bigint
  readonly #importKey: Uint8Array
  readonly #range: ReturnType<typeof spansRange>
  #imported: ImportMeta | undefined
  /** The loss by imported marks. The stored spans lack it, because later exports of their log must still fit. */
  #marksLoss: NewLoss | undefined
  /** The same without left-out records, which do not matter to the point of an event. */
  #eventsLoss: NewLoss | undefined
  #length = 0
  /** Each commit of a cursor writes it again, so it is decoded only on demand. */
  #lastValue: Uint8Array | undefined
  #wasWritten = false
  /** The last span with more than edits, as seen from the span with this name. The search may be long. */
  #beforeEdits: { name: string; span: Span | undefined } | undefined

  constructor(store: Store, lastId: () => bigint, imported: ImportMeta | undefined) {
    this.#noteImport(imported)
    this.#importKey = store.keyspaces.meta.key('import')
    this.#store = store
    this.#lastId = lastId
    this.#range = spansRange(store)
  }

  /** The number of the last span. */
  get length(): number {
    return this.#length
  }

  /** Undefined if the log has no span, or if the last one is damaged. */
  get last(): Span | undefined {
    const value = this.#lastValue
    return value && spanOfEntry(this.#store, [spanKey(this.#store, this.#length), value])
  }

  /** The name of the last span, if release 0.14 or an earlier one has written it. */
  get unmarkedName(): string | undefined {
    return this.#lastValue && unmarkedSpanName(this.#lastValue)
  }

  get point(): Point {
    const { last } = this
    return endPoint(last && withLoss(last, this.#marksLoss), this.#lastId())
  }

  /** The history as it is now. Later writes do not change its answers. */
  get lineage(): Lineage {
    return this.#lineageWith(this.#marksLoss)
  }

  /** Like `lineage`, for the points of events. */
  get eventLineage(): Lineage {
    return this.#lineageWith(this.#eventsLoss)
  }

  #lineageWith(loss: NewLoss | undefined): Lineage {
    const stored = this.storedLineage
    if (loss === undefined) return stored
    const spanOf = async (number: number): Promise<Span | undefined> => {
      const span = await stored.spanOf(number)
      return span && withLoss(span, loss)
    }
    return { ...stored, spanOf }
  }

  /** Like `lineage`, but as if no import had stored placeholders. */
  get storedLineage(): Lineage {
    const [store, length, last] = [this.#store, this.#length, this.last]
    const spanOf = async (number: number): Promise<Span | undefined> => {
      if (number >= length) return number === length ? last : undefined
      const key = spanKey(store, number)
      const value = await store.get(key)
      return value && spanOfEntry(store, [key, value])
    }
    const imported = this.#imported
    const untoldThroughId = imported?.spanName ? undefined : imported?.throughId
    return { lastId: this.#lastId(), length, untoldThroughId, spanOf }
  }

  /** Call it when the last id is known. A leader's writes may arrive meanwhile. */
  async load(): Promise<void> {
    const entry = await this.#store.first(this.#range, { reverse: true })
    if (entry !== undefined && !this.#wasWritten) this.noteWrite(...entry)
  }

  /** Takes note of a written or deleted meta entry. An import deletes either all spans or old ones. */
  noteWrite(key: Uint8Array, value: Uint8Array | undefined): void {
    if (compareBytes(key, this.#importKey) === 0)
      return this.#noteImport(value && decodeImport(this.#store, value))
    if (!isWithin(key, this.#range)) return
    const number = numberOfKey(this.#store, key)
    if (value === undefined ? number !== this.#length : number < this.#length) return
    this.#wasWritten = true
    this.#length = value === undefined ? 0 : number
    this.#lastValue = value && new Uint8Array(value)
  }

  /**
   * Implements `EventLogApi.history`. It returns the point of the event `at`, or else that of the present state. With
   * `includes`, it also tells whether the log has had the state of that point.
   */
  async describe({ at, of, includes: other }: CheckedHistory): Promise<HistoryResult> {
    if ((at ?? 0n) > this.#lastId()) await this.#catchUp()
    const isIncluded = other === undefined ? undefined : await this.#compare(pointOfText(other)!)
    // A state that was folded after a trim does not fit a copy from before it, so its point counts edits.
    const point = await (at === undefined
      ? of === undefined
        ? this.#statePoint()
        : this.point
      : eventPoint(this.eventLineage, at))
    return { point: textOfPoint(point), includes: isIncluded === 'behind' ? undefined : isIncluded }
  }

  /** For the point of an export. Rejects with GOETHE_UNAVAILABLE on a replica that may only be behind. */
  async includes(point: Point): Promise<boolean | undefined> {
    // A bare point of an export stands for all events up to its id, and a projection's only for those that it needs.
    if (point.name === '' && (await reachesLoss(this.storedLineage, point.lastId))) return false
    const result = await this.#compare(point)
    if (result !== 'behind') return result
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `This replica has not reached the point ${textOfPoint(point)}: try again later, or ask the writer`,
    )
  }

  #noteImport(imported: ImportMeta | undefined): void {
    this.#imported = imported
    this.#marksLoss = lossOfMarks(imported?.marked)
    this.#eventsLoss = lossOfMarks(imported?.marked.filter((range) => !isRecordMark(range)))
  }

  /** A follower may only be behind, so it catches up before it denies a point. */
  async #compare(point: Point): Promise<boolean | undefined | 'behind'> {
    const current = (): Lineage =>
      this.#lineageWith(point.changes === undefined ? this.#eventsLoss : this.#marksLoss)
    const first = await includes(current(), point)
    if (first !== false) return first
    const isCurrent = await this.#catchUp()
    const lineage = current()
    const result = await includes(lineage, point)
    return result === false && !isCurrent && (await mayReach(lineage, point)) ? 'behind' : result
  }

  /** Resolves with false on a replica of a bucket, which cannot ask its writer. */
  async #catchUp(): Promise<boolean> {
    try {
      await this.#store.confirm()
      return true
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_READ_ONLY')) return false
      throw error
    }
  }

  /** The point of the events, cursors and scheduled events. Edits do not move it. */
  async #statePoint(): Promise<Point> {
    const { lineage } = this
    // An incomplete import leaves no state that another log has had.
    if (this.#imported?.complete === false) return eventPoint(this.eventLineage, lineage.lastId)
    const loss = this.#marksLoss
    const { storedLineage } = this
    let span = this.last
    if (span !== undefined && hasOnlyEdits(span)) {
      const { name } = span
      if (this.#beforeEdits?.name === name) span = this.#beforeEdits.span
      else {
        span = await storedLineage.spanOf((await beforeEdits(lineage)).length)
        this.#beforeEdits = { name, span }
      }
    }
    if (isUntold(lineage, span, lineage.lastId)) return barePoint(lineage.lastId)
    return { ...endPoint(span && withLoss(span, loss), lineage.lastId), edits: 0 }
  }
}

/** Reads the spans in which the log has had this last id or a later one, as far back as none is missing. */
export async function spansFrom(
  store: Store,
  id: bigint,
  snapshot: DatabaseSnapshot | undefined,
): Promise<Span[]> {
  const spans: Span[] = []
  for await (const entry of store.scan(spansRange(store), { reverse: true, snapshot })) {
    const [span, later] = [spanOfEntry(store, entry), spans.at(-1)]
    if (span === undefined || (later !== undefined && later.number !== span.number + 1)) break
    spans.push(span)
    if (span.afterId < id) break
  }
  return spans.reverse()
}
