/**
 * The difference between two versions of a list whose rows ascend by a key. Cursors store their long lists of
 * unfinished events as such differences. A row may have the remaining delay of a retry, which shrinks from version to
 * version.
 */
import type { RecordReader, RecordWriter } from '../../contract/format/record.js'

export interface RowKind<Row, Key extends number | bigint> {
  keyOf(row: Row): Key
  writeKey(writer: RecordWriter, key: Key): void
  readKey(reader: RecordReader): Key
  write(writer: RecordWriter, row: Row): void
  read(reader: RecordReader): Row
  /** Compares all but the keys and the delays. */
  isSame(one: Row, other: Row): boolean
  /** The remaining delay; undefined for a row that does not wait. */
  delayOf(row: Row): number | undefined
  withDelay(row: Row, delayMs: number): Row
}

export interface RowChange<Row, Key> {
  /** All delays have become shorter by so much. So the passing of time changes no row. */
  readonly passedMs: number
  readonly removed: Key[]
  readonly put: Row[]
}

/** So many rows tell how much time has passed. */
const sampledRows = 8

export function changeBetween<Row, Key extends number | bigint>(
  kind: RowKind<Row, Key>,
  before: readonly Row[],
  after: readonly Row[],
): RowChange<Row, Key> {
  if (before === after) return { passedMs: 0, removed: [], put: [] }
  const passedMs = passedBetween(kind, before, after)
  const change: RowChange<Row, Key> = { passedMs, removed: [], put: [] }
  let at = 0
  for (let index = 0; index < after.length; index++) {
    // Successive versions of a long list share nearly all rows.
    const shared = passedMs === 0 ? countShared(before, at, after, index) : 0
    at += shared
    index += shared
    const row = after[index]
    if (row === undefined) break
    const key = kind.keyOf(row)
    while (at < before.length && kind.keyOf(before[at]!) < key)
      change.removed.push(kind.keyOf(before[at++]!))
    const old = at < before.length && kind.keyOf(before[at]!) === key ? before[at++] : undefined
    const isKept =
      old !== undefined &&
      kind.isSame(old, row) &&
      shortened(kind.delayOf(old), passedMs) === kind.delayOf(row)
    if (!isKept) change.put.push(row)
  }
  while (at < before.length) change.removed.push(kind.keyOf(before[at++]!))
  return change
}

/** How many rows from these indexes on are the same objects. */
function countShared(
  one: readonly unknown[],
  oneAt: number,
  other: readonly unknown[],
  otherAt: number,
): number {
  const countMax = Math.min(one.length - oneAt, other.length - otherAt)
  let count = 0
  while (count < countMax && one[oneAt + count] === other[otherAt + count]) count++
  return count
}

/** A row that was delayed again shows less time, so the most is right. A wrong result only makes the change larger. */
function passedBetween<Row, Key extends number | bigint>(
  kind: RowKind<Row, Key>,
  before: readonly Row[],
  after: readonly Row[],
): number {
  let [passedMs, samples, at] = [0, 0, 0]
  for (const row of after) {
    const key = kind.keyOf(row)
    while (at < before.length && kind.keyOf(before[at]!) < key) at++
    if (at === before.length) break
    if (before[at] === row) return 0
    const delayMs = kind.delayOf(row)
    if (!delayMs || kind.keyOf(before[at]!) !== key) continue
    passedMs = Math.max(passedMs, (kind.delayOf(before[at]!) ?? 0) - delayMs)
    if (++samples === sampledRows) break
  }
  return passedMs
}

function shortened(delayMs: number | undefined, passedMs: number): number | undefined {
  return delayMs === undefined ? undefined : Math.max(delayMs - passedMs, 0)
}

export function writeChange<Row, Key extends number | bigint>(
  writer: RecordWriter,
  kind: RowKind<Row, Key>,
  { passedMs, removed, put }: RowChange<Row, Key>,
): void {
  writer.number(passedMs).number(removed.length)
  for (const key of removed) kind.writeKey(writer, key)
  writer.number(put.length)
  for (const row of put) kind.write(writer, row)
}

/** Builds a list from its changes, in a time that depends only on their size. */
export class ChangedRows<Row, Key extends number | bigint> {
  readonly #kind: RowKind<Row, Key>
  /** Each row has the value that `#passedMs` had when it was put. */
  readonly #rows = new Map<Key, { row: Row; putMs: number }>()
  #passedMs = 0

  constructor(kind: RowKind<Row, Key>) {
    this.#kind = kind
  }

  /** Reads the next change. */
  apply(reader: RecordReader): void {
    const kind = this.#kind
    this.#passedMs += reader.number()
    for (let left = reader.number(); left > 0; left--) this.#rows.delete(kind.readKey(reader))
    for (let left = reader.number(); left > 0; left--) {
      const row = kind.read(reader)
      this.#rows.set(kind.keyOf(row), { row, putMs: this.#passedMs })
    }
  }

  toArray(): Row[] {
    const kind = this.#kind
    const rows = Array.from(this.#rows.values(), ({ row, putMs }) => {
      const delayMs = shortened(kind.delayOf(row), this.#passedMs - putMs)
      return delayMs === undefined ? row : kind.withDelay(row, delayMs)
    })
    return rows.sort((one, other) => (kind.keyOf(one) < kind.keyOf(other) ? -1 : 1))
  }
}
