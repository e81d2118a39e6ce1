/**
 * Finds and compares *points*, which name states of a log. They tell whether a backup or a projection belongs to this
 * log's history, or to one that has diverged from it.
 *
 * A history is a series of *spans*. Each has what one opening of the log has written, under a random name, so two logs
 * that have the same span agree up to the earlier of their ends of it. A point consists of a span, a last id, and two
 * counts: *changes* are commits of cursors or scheduled events, and *edits* are trims, redactions, deletions and new
 * retentions.
 *
 * A span may have a *loss*: damage has destroyed events, and their placeholders have *guessed* ids.
 *
 * A span began after the id `afterId`, and `firstId` is its first event, or 0 if that is not known. A *bare* point
 * has only an id, and the name ''. A point without `changes` stands only for the events up to its id. A loss changes
 * the name that the points of a span have (`nameAt`), and `withoutLoss` takes that change back.
 */
import { type Point, barePoint } from '../arguments/history-point.js'
import type { Span } from '../format/span-record.js'
import { historySpansMax } from '../limits.js'
import { isAmongGuesses, isBeforeEvents, isLost, nameAt, withoutLoss } from './losses.js'

/** The history of a log or of an export, up to one moment. */
export interface Lineage {
  readonly lastId: bigint
  /** The number of the last span; 0 if there is none. */
  readonly length: number
  /** An earlier version took part in the import of the events up to this id, so the spans may not tell of them. */
  readonly untoldThroughId?: bigint | undefined
  /** Undefined if that span is dropped or damaged. */
  spanOf(number: number): Promise<Span | undefined>
}

/** `spans` are the last ones, without a gap. */
export function lineageOf(spans: readonly Span[], lastId: bigint): Lineage {
  const first = spans[0]?.number ?? 1
  const length = first + spans.length - 1
  return { lastId, length, spanOf: (number) => Promise.resolve(spans[number - first]) }
}

/** The point at which a log with this last span stands. */
export function endPoint(last: Span | undefined, lastId: bigint): Point {
  if (last === undefined) return barePoint(lastId)
  return { ...eventPointIn(last, lastId), changes: last.changes, edits: last.edits }
}

/** True if the opening has changed no cursor and no scheduled event, and has appended nothing. */
export function hasOnlyEdits({ firstId, changes, edits }: Span): boolean {
  return edits > 0 && changes === 0 && firstId === 0n
}

/** Leaves out the last spans that have only edits, back to the span with this name. */
export async function beforeEdits(lineage: Lineage, keptName?: string): Promise<Lineage> {
  let { length } = lineage
  for (; length > 0; length--) {
    const span = await lineage.spanOf(length)
    if (span === undefined || span.name === keptName || !hasOnlyEdits(span)) break
  }
  return { ...lineage, length }
}

/** The point that stands for the events up to this id. */
export async function eventPoint(lineage: Lineage, id: bigint): Promise<Point> {
  if (id > lineage.lastId) return barePoint(id)
  const span = await spanWith(lineage, id)
  const guessed = pointAmongGuesses(span ?? (await lineage.spanOf(1)), id)
  if (guessed !== undefined) return guessed
  if (span === undefined || isBeforeEvents(span, id) || isUntold(lineage, span, id))
    return barePoint(id)
  return eventPointIn(span, id)
}

/** Among guessed ids, a point always has a name. That tells it from a position from before the loss. */
function pointAmongGuesses(span: Span | undefined, id: bigint): Point | undefined {
  return id > 0n && span && isAmongGuesses(span, id) ? eventPointIn(span, id) : undefined
}

function eventPointIn(span: Span, lastId: bigint): Point {
  return { span: span.number, name: nameAt(span, lastId), lastId, changes: undefined, edits: 0 }
}

/** True if an import may have brought the log to this id, and has left the span as it was. */
export function isUntold(
  { untoldThroughId }: Lineage,
  span: Span | undefined,
  id: bigint,
): boolean {
  if (untoldThroughId === undefined || untoldThroughId === 0n || id > untoldThroughId) return false
  return span === undefined || span.afterId < untoldThroughId
}

/** Whether a log that is only behind could still reach the point. */
export async function mayReach(lineage: Lineage, point: Point): Promise<boolean> {
  const { span, name, lastId } = withoutLoss(point)
  if (lastId < lineage.lastId) return false
  if (name === '') return lastId > lineage.lastId
  return span === lineage.length
    ? (await lineage.spanOf(span))?.name === name
    : span > lineage.length
}

/** Whether the history goes through the point. Undefined if its spans do not tell, unless it has guessed ids there. */
export async function includes(lineage: Lineage, point: Point): Promise<boolean | undefined> {
  let found: Promise<Span | undefined> | undefined
  const search: Search = () => (found ??= spanWith(lineage, point.lastId))
  const result = await includesBySpans(lineage, point, search)
  if (result !== undefined) return result
  const own = pointAmongGuesses((await search()) ?? (await lineage.spanOf(1)), point.lastId)
  return own === undefined || own.name === point.name ? undefined : false
}

/** Finds the span with the last id of a point, at most once. */
type Search = () => Promise<Span | undefined>

async function includesBySpans(
  lineage: Lineage,
  point: Point,
  search: Search,
): Promise<boolean | undefined> {
  const { lastId, changes } = point
  if (lastId > lineage.lastId) return false
  const span = point.name === '' ? undefined : await lineage.spanOf(point.span)
  if (span?.name !== withoutLoss(point).name)
    return isUntold(lineage, undefined, lastId)
      ? undefined
      : includesUnnamed(lineage, point, search)
  if ((changes ?? 0) > span.changes || point.edits > span.edits)
    return isUntold(lineage, span, lastId) ? undefined : false
  if (span.number < lineage.length) {
    const next = await lineage.spanOf(span.number + 1)
    if (next === undefined) return undefined
    if (lastId > next.afterId) return false
  }
  if (nameAt(span, lastId) === point.name) return true
  // The events of the point may all have survived.
  return changes === undefined && isLost(span, lastId) ? undefined : false
}

/** True if the log has lost something up to this id. The first span also keeps the losses before it. */
export async function reachesLoss(lineage: Lineage, id: bigint): Promise<boolean> {
  const spans = [await lineage.spanOf(1), await spanWith(lineage, id)]
  return id > 0n && spans.some((span) => span !== undefined && isLost(span, id))
}

/** For a point whose span the history does not have. */
async function includesUnnamed(
  lineage: Lineage,
  point: Point,
  search: Search,
): Promise<boolean | undefined> {
  const { name, lastId, changes } = point
  if (lastId === 0n) return name === '' || ((await knowsItsStart(lineage)) ? false : undefined)
  const span = await search()
  // The first thing that a log does after an upgrade may be an edit.
  if (span === undefined)
    return point.edits > 0 && (await beginsAfter(lineage, lastId)) ? false : undefined
  // The id lies between the start of the span and its first event, so this log never had such an event.
  if (isBeforeEvents(span, lastId)) return false
  if (isLost(span, lastId)) return changes === undefined ? undefined : false
  if (name === '') return undefined
  // The span of the point may be a later one without events, whose entry is damaged.
  const mayFollow = point.span > span.number && point.span <= lineage.length
  return mayFollow && (await lineage.spanOf(point.span)) === undefined ? undefined : false
}

async function knowsItsStart(lineage: Lineage): Promise<boolean> {
  return (lineage.length === 0 ? lineage.lastId : (await lineage.spanOf(1))?.afterId) === 0n
}

/** True if no span of the log has an event up to this id, and none is missing. */
async function beginsAfter(lineage: Lineage, id: bigint): Promise<boolean> {
  return lineage.length === 0 || ((await lineage.spanOf(1))?.afterId ?? -1n) >= id
}

/** The last span that began before this id. Undefined if the id is older than the known spans. */
async function spanWith(lineage: Lineage, id: bigint): Promise<Span | undefined> {
  let low = Math.max(1, lineage.length - historySpansMax + 1)
  let found: Span | undefined
  // Most ids are in the last span, so the search begins there.
  for (let high = lineage.length, at = high; low <= high; at = Math.floor((low + high) / 2)) {
    const span = await lineage.spanOf(at)
    if (span !== undefined && span.afterId >= id) high = at - 1
    else [low, found] = [at + 1, span]
  }
  return found
}
