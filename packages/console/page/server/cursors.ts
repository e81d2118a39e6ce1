/**
 * The list of cursors, and the names of their topics. A cursor's `topic` is the name of one topic, `*` for all,
 * `*:PREFIX` for a prefix, or `*::a:b` for a list.
 */
import type { Cursor } from './answers.js'
import { type QueryParameters, pathOf } from './path.js'
import { type RequestOptions, call } from './request.js'
import { type Right, may, maySeeCursors } from './rights.js'

export type CursorName = Pick<Cursor, 'topic' | 'consumer'>

export interface CursorList {
  readonly cursors: readonly Cursor[]
}

const pageSize = 1000

/** The console sorts and searches so many cursors itself. */
export const cursorsMax = 10_000

export const cursorsPath: string = cursorsPathOf({})

export function cursorsPathOf(wanted: Partial<CursorName>): string {
  return pathOf(['v1', 'cursors'], { ...wanted, markPlain: true, limit: pageSize })
}

/** Loads all pages of `cursorsPath`, up to `cursorsMax`. */
export async function loadCursors(path: string, options: RequestOptions): Promise<CursorList> {
  const cursors: Cursor[] = []
  for (;;) {
    const last = cursors.at(-1)
    const after =
      last && new URLSearchParams({ afterTopic: last.topic, afterConsumer: last.consumer })
    const page = await call<CursorList>(after ? `${path}&${after}` : path, options)
    cursors.push(...page.cursors)
    if (page.cursors.length < pageSize || cursors.length >= cursorsMax) return { cursors }
  }
}

/** Resolves with null if there is no such cursor. The server counts nothing for the other consumers. */
export async function loadCursor(
  { topic, consumer }: CursorName,
  options: RequestOptions,
): Promise<Cursor | null> {
  const { cursors } = await call<CursorList>(cursorsPathOf({ topic, consumer }), options)
  return cursors.find((one) => one.topic === topic) ?? null
}

export function keyOf({ topic, consumer }: CursorName): string {
  return `${topic}:${consumer}`
}

export function isOverSeveral({ topic }: CursorName): boolean {
  return topic === '*' || topic.startsWith('*:')
}

/** Undefined for a cursor of one topic, or of a list. */
export function prefixOf({ topic }: CursorName): string | undefined {
  return /^\*($|:(?!:))/.test(topic) ? topic.slice(2) : undefined
}

/** The topics of a cursor, as grants name them: `*::a:b` is a list, and `*:order-` is `order-*`. */
export function topicsOf({ topic }: CursorName): string[] {
  if (topic.startsWith('*::')) return topic.slice(3).split(':')
  return [topic.startsWith('*:') ? `${topic.slice(2)}*` : topic]
}

/** Whether the user has a right in all topics of a cursor. */
export function mayInAll(right: Right, cursor: CursorName): boolean {
  return topicsOf(cursor).every((topic) => may(right, topic))
}

export function maySee(cursor: CursorName): boolean {
  return topicsOf(cursor).every(maySeeCursors)
}

/** The parameters with which a read gets the events of a cursor's topics. */
export function readOf(cursor: CursorName): QueryParameters {
  const prefix = prefixOf(cursor)
  return prefix === undefined ? { topic: topicsOf(cursor) } : { prefix }
}

export function reads(cursor: CursorName, topic: string): boolean {
  if (cursor.topic.startsWith('*::')) return topicsOf(cursor).includes(topic)
  if (isOverSeveral(cursor)) return topic.startsWith(cursor.topic.slice(2))
  return cursor.topic === topic
}

/** Whether a cursor has only a position. A consumer that has moved to another store may have jobs, but no known worker. */
export function isPlain(cursor: Cursor): boolean {
  const { running, retrying, failed, lost, limit } = cursor
  return cursor.isPlain === true && !(running || retrying || failed || lost || limit)
}

/** Before its first progress, a cursor has the time 0. */
export function hasMoved({ updatedAt }: Cursor): boolean {
  return Date.parse(updatedAt) > 0
}
