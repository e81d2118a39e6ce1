/**
 * A point of a log's history, and the text that programs keep of it. A history is a series of *spans*, each with what
 * one opening of the log has written, under a random name.
 */

export interface Point {
  /** The number of the span; 0 if the log does not know it. */
  readonly span: number
  /**
   * The name of the span, followed by the hash of a loss if damage has destroyed earlier events. Empty if it is
   * unknown.
   */
  readonly name: string
  readonly lastId: bigint
  /** The span's commits of cursors or scheduled events so far. Undefined if the point stands only for events. */
  readonly changes: number | undefined
  /** The span's trims, redactions, deletions and new retentions so far. Only the point of an export counts them. */
  readonly edits: number
}

const pattern = /^(\d{1,15})-(?:([\da-f]{16,24})|0)-(\d{1,20})(?:-(\d{1,15})(?:-(\d{1,15}))?)?$/

/** The point of an event in an unknown span. */
export function barePoint(lastId: bigint): Point {
  return { span: 0, name: '', lastId, changes: undefined, edits: 0 }
}

export function textOfPoint({ span, name, lastId, changes, edits }: Point): string {
  const counts = changes === undefined ? [] : edits === 0 ? [changes] : [changes, edits]
  return [span, name || 0, lastId, ...counts].join('-')
}

/** For a program that has kept only the id of an event. A log can deny this point, but never confirm it. */
export function pointOfId(id: bigint): string {
  return textOfPoint(barePoint(id))
}

export function isPointText(text: string): boolean {
  const lastId = pattern.exec(text)?.[3]
  return lastId !== undefined && BigInt(lastId) < 2n ** 64n
}

/** Undefined if the text is no point. */
export function pointOfText(text: string): Point | undefined {
  if (!isPointText(text)) return undefined
  const [, span, name = '', lastId = 0, changes, edits = 0] = pattern.exec(text)!
  return {
    span: Number(span),
    name,
    lastId: BigInt(lastId),
    changes: changes === undefined ? undefined : Number(changes),
    edits: Number(edits),
  }
}
