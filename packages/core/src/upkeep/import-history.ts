/** Decides by their histories whether an export continues a log, and gives the log the spans of the export. */
import { type Point, barePoint, textOfPoint } from '../arguments/history-point.js'
import { GoetheError } from '../errors.js'
import type { ExportHeader } from '../format/export-header.js'
import type { Span } from '../format/span-record.js'
import { endPoint, includes, lineageOf } from '../history/lineage.js'
import { addSpan, spansRange } from '../history/span-entries.js'
import type { StoredHistory } from '../history/stored-history.js'
import type { ImportMeta } from '../store/meta.js'
import type { Store, StoreOperation } from '../store/store.js'
import { waitingRange } from '../store/waiting-entries.js'

export interface HistoryContext {
  store: Store
  history: StoredHistory
  lastId(): bigint
  /** The import that created this log, if any; it may be incomplete. */
  imported(): ImportMeta | undefined
}

/** The point of an export. Undefined if an earlier version wrote it. */
export function pointOfHeader({ spans, lastId }: ExportHeader): Point | undefined {
  return spans && endPoint(spans.at(-1), lastId)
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
  const theirs = pointOfHeader(header)
  if (lastId < context.lastId()) {
    // Until an import ends, the spans of the log count only its events.
    const isHalfway = context.imported()?.complete === false
    const point = theirs && isHalfway ? { ...theirs, changes: undefined } : theirs
    if (point && (await history.includes(point)) === false) throw otherHistory(theirs!, history)
    return undefined
  }
  if (await hasOwnChanges(context)) throw ownChanges()
  const isKnown = context.imported()?.spanName !== undefined
  const own = isKnown ? history.point : barePoint(context.lastId())
  const continues = theirs && (await includes(lineageOf(spans, lastId), own))
  if (continues === true) return new ImportedSpans(store, spans, history.last)
  if (lastId === context.lastId() && (await isAhead(history, theirs, lastId))) return undefined
  if (continues === false) throw otherHistory(theirs!, history)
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

  /** The operations for a batch with the events up to this id. Cursors and waiting events come only at the end. */
  through(id: bigint): StoreOperation[] {
    const from = this.#next
    while ((this.#spans[this.#next]?.afterId ?? id) < id) this.#next++
    return this.#add(this.#spans.slice(from, this.#next).map((span) => ({ ...span, changes: 0 })))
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

/** Whether the log has changed cursors or waiting events since it was created, or since its last import. */
async function hasOwnChanges(context: HistoryContext): Promise<boolean> {
  const { store, history } = context
  const imported = context.imported()
  if (imported === undefined)
    return history.length > 0 || (await store.first(waitingRange(store))) !== undefined
  const { last } = history
  if (last === undefined || last.name === imported.spanName) return false
  // An earlier version notes no span, and leaves those of the imports before.
  return imported.spanName !== undefined || last.afterId === imported.throughId
}

/** Whether the log has gone beyond an export with the same last event. */
async function isAhead(
  history: StoredHistory,
  theirs: Point | undefined,
  lastId: bigint,
): Promise<boolean> {
  if (theirs !== undefined && theirs.name !== '') return (await history.includes(theirs)) === true
  if ((await history.lineage.spanOf(1))?.afterId !== lastId) return false
  if (theirs !== undefined) return true
  throw new GoetheError(
    'GOETHE_NOT_EMPTY',
    'An earlier version of Goethe wrote this export, which may be older than the cursors and waiting events of ' +
      'this log; to restore it, import it into a new log',
  )
}

function ownChanges(): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    'The log has its own changes of cursors or waiting events, which the import would undo; import all exports ' +
      'into a new log, and start its consumers afterwards',
  )
}

function otherHistory(theirs: Point, { point }: StoredHistory): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    `The export (point ${textOfPoint(theirs)}) is from another history than this log (point ` +
      `${textOfPoint(point)}): the exported log was restored, repaired or copied in between. Import a full ` +
      'export into a new log',
  )
}
