/**
 * Decides by their histories whether an export continues a log, and gives the log the spans of the export.
 *
 * A history, or `Lineage`, is a list of *spans*, one for each opening that changed a log. A *point* names one state
 * within a span. Beside events, a span counts *changes* of cursors and scheduled events, which an import must not undo,
 * and *edits*, such as trims and redactions, which a standby may make by itself. The *goal* is the point of an export
 * whose incomplete import has removed events.
 *
 * `includes` tells whether a history goes through a point. It is undefined if the spans do not tell, as when an earlier
 * version of Goethe has written without them.
 */
import {
  type Point,
  barePoint,
  pointOfText,
  textOfPoint,
} from '../../../../contract/arguments/history-point.js'
import { GoetheError } from '../../../../contract/errors.js'
import type { ExportHeader } from '../../../../contract/format/export-header.js'
import type { Span } from '../../../../contract/format/span-record.js'
import {
  type Lineage,
  beforeEdits,
  endPoint,
  includes,
  lineageOf,
} from '../../../../contract/history/lineage.js'
import { addSpan, putSpan, spanKey, spansRange } from '../../../history/span-entries.js'
import type { StoredHistory } from '../../../history/stored-history.js'
import type { ImportMeta } from '../../../store/meta.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { waitingRange } from '../../../store/waiting-entries.js'
import { otherHistoryError, ownChangesError } from '../../../../contract/backup/transfer-rules.js'

export interface HistoryContext {
  store: Store
  history: StoredHistory
  lastId(): bigint
  /** The import that created this log, if any; it may be incomplete. */
  imported(): ImportMeta | undefined
}

/** The point at which the exported log stood, whatever the export has lost. */
export function sourcePoint({ spans = [], lastId }: ExportHeader): Point {
  return endPoint(spans.at(-1), lastId)
}

/**
 * Resolves with undefined if the log is ahead of the export. Rejects with GOETHE_NOT_EMPTY if the import would
 * undo a change of the log, or join two histories.
 */
export async function importedSpans(
  context: HistoryContext,
  header: ExportHeader,
): Promise<ImportedSpans | undefined> {
  const { store, history } = context
  const { spans = [], lastId } = header
  const theirPoint = header.spans && sourcePoint(header)
  const lineage = history.storedLineage
  const goal = pointOfText(context.imported()?.goal ?? '')
  const endsBeforeGoal =
    goal !== undefined && (await includes(lineageOf(spans, lastId), goal)) === false
  if (endsBeforeGoal && lastId > context.lastId()) throw halfImported(goal)
  if (endsBeforeGoal || lastId < context.lastId()) {
    // Until an import ends, the spans of the log count only its events.
    const isHalfway = context.imported()?.complete === false
    const point =
      theirPoint && isHalfway ? { ...theirPoint, changes: undefined, edits: 0 } : theirPoint
    if (point && (await includes(lineage, point)) === false)
      throw otherHistoryError(theirPoint!, history.point)
    return undefined
  }
  // A standby may trim and erase by itself. The spans of the export take the place of those edits.
  const spanName = context.imported()?.spanName
  const base = await beforeEdits(lineage, spanName)
  const last = await base.spanOf(base.length)
  if (await hasOwnChanges(context, last)) throw ownChangesError()
  const ourPoint = spanName === undefined ? barePoint(base.lastId) : endPoint(last, base.lastId)
  const continues = theirPoint && (await includes(lineageOf(spans, lastId), ourPoint))
  if (continues === true) {
    const edits: StoreOperation[] = []
    for (let number = base.length + 1; number <= history.length; number++)
      edits.push({ type: 'del', key: spanKey(store, number) })
    // The open log learns its last span from a write.
    if (edits.length > 0 && last !== undefined) edits.push(putSpan(store, last))
    return new ImportedSpans(store, spans, last, edits)
  }
  // An earlier version changes cursors and scheduled events without a span, so the same point may be a later state.
  const isSame = theirPoint && textOfPoint(theirPoint) === textOfPoint(endPoint(last, base.lastId))
  if (lastId === context.lastId() && !isSame && (await isAhead(lineage, theirPoint, base)))
    return undefined
  if (continues === false) throw otherHistoryError(theirPoint!, history.point)
  // An earlier version took part, so the spans of the log may not tell how it came to the state of the export.
  const stale: StoreOperation[] = []
  for await (const [key] of store.scan(spansRange(store), { keysOnly: true }))
    stale.push({ type: 'del', key })
  return new ImportedSpans(store, spans, undefined, stale)
}

/** The spans that an import has yet to write. Each goes into the batch with its first event. */
export class ImportedSpans {
  readonly #store: Store
  readonly #spans: readonly Span[]
  readonly #stale: StoreOperation[]
  #next: number
  /** The last span of the log, after the operations so far. */
  last: Span | undefined

  constructor(
    store: Store,
    spans: readonly Span[],
    last: Span | undefined,
    stale: StoreOperation[] = [],
  ) {
    this.#store = store
    this.#spans = spans.filter(({ number }) => number >= (last?.number ?? 0))
    this.#stale = stale
    this.#next = last !== undefined && this.#spans[0]?.number === last.number ? 1 : 0
    this.last = last
  }

  /** The operations for a batch with the events up to this id. Cursors and scheduled events come only at the end. */
  through(id: bigint): StoreOperation[] {
    const from = this.#next
    while ((this.#spans[this.#next]?.afterId ?? id) < id) this.#next++
    if (this.#next === from) return this.#add([])
    // A resumed import writes no span before its last one again, so those get their counts now.
    const passed = this.#spans.slice(Math.max(0, from - 1), this.#next - 1)
    return this.#add([...passed, { ...this.#spans[this.#next - 1]!, changes: 0, edits: 0 }])
  }

  /** The operations for the last batch. */
  rest(): StoreOperation[] {
    return this.#add(this.#spans)
  }

  #add(spans: readonly Span[]): StoreOperation[] {
    this.last = spans.at(-1) ?? this.last
    return [...this.#stale.splice(0), ...spans.flatMap((span) => addSpan(this.#store, span))]
  }
}

/** Whether the log has changed cursors or scheduled events since it was created, or since its last import. */
async function hasOwnChanges(context: HistoryContext, last: Span | undefined): Promise<boolean> {
  const { store, history } = context
  const imported = context.imported()
  if (imported === undefined)
    return history.length > 0 || (await store.first(waitingRange(store))) !== undefined
  if (last === undefined || last.name === imported.spanName) return false
  // An earlier version notes no span, and leaves those of the imports before.
  return imported.spanName !== undefined || last.afterId === imported.throughId
}

/** Whether the log has gone beyond an export with the same last event. */
async function isAhead(
  lineage: Lineage,
  theirPoint: Point | undefined,
  base: Lineage,
): Promise<boolean> {
  if (theirPoint !== undefined && theirPoint.name !== '')
    return (await includes(lineage, theirPoint)) === true
  if (base.length === 0 || (await base.spanOf(1))?.afterId !== base.lastId) return false
  if (theirPoint !== undefined) return true
  throw new GoetheError(
    'GOETHE_NOT_EMPTY',
    'An earlier version of Goethe wrote this export, which may be older than the cursors and scheduled events of ' +
      'this log; to restore it, import it into a new log',
  )
}

function halfImported(goal: Point): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    `An incomplete import of another export (point ${textOfPoint(goal)}) has removed events from this log. Import ` +
      'that export or a later one, or import all exports into a new log',
  )
}
