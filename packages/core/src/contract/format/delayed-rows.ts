/**
 * A list whose items have due times, together with its stored form, whose rows have delays since some moment. Each commit
 * of a cursor needs those rows, and changes few of them. So a long list keeps that moment for a while, and with it the
 * rows of all unchanged items.
 */

/** Shorter lists are quick to convert. */
const sharedRowsMin = 128

/** If the clock is set back while no process runs, an event may wait for this much longer than its remaining delay. */
const momentMsMax = 10_000

/** The wall clock and the monotonic one may differ by this much without anybody having set the clock. */
const driftMsMax = 2

export interface StoredRows<Row> {
  /** When the delays begin, in UNIX nanoseconds. */
  readonly storedAt: bigint
  readonly rows: readonly Row[]
}

interface KeptRows<Row> {
  readonly storedAt: bigint
  /** The same moment in monotonic time. */
  readonly storedAtMs: number
  readonly rows: Row[]
  /** Undefined after a change. */
  copy: StoredRows<Row> | undefined
}

export class DelayedRows<Item, Row> {
  readonly #rowOf: (item: Item, sinceMs: number) => Row
  #items: Item[]
  #kept: KeptRows<Row> | undefined

  /** An item must not change while it is in the list. */
  constructor(items: Item[], rowOf: (item: Item, sinceMs: number) => Row) {
    this.#items = items
    this.#rowOf = rowOf
  }

  get items(): readonly Item[] {
    return this.#items
  }

  /** True if `toRecord` may return the rows of an earlier moment. */
  get isLong(): boolean {
    return this.#items.length > sharedRowsMin
  }

  splice(at: number, count: number, added: readonly Item[] = []): void {
    this.#items.splice(at, count, ...added)
    const kept = this.#kept
    if (kept === undefined) return
    kept.rows.splice(at, count, ...added.map((item) => this.#rowOf(item, kept.storedAtMs)))
    kept.copy = undefined
  }

  replace(items: Item[]): void {
    this.#items = items
    this.#kept = undefined
  }

  /** The rows at `now` on the wall clock and `nowMs` in monotonic time. They never change afterwards. */
  toRecord(now: bigint, nowMs: number): StoredRows<Row> {
    const kept = this.#kept
    if (kept !== undefined && this.isLong && isRecent(kept, now, nowMs))
      return (kept.copy ??= { storedAt: kept.storedAt, rows: kept.rows.slice() })
    const copy = { storedAt: now, rows: this.#items.map((item) => this.#rowOf(item, nowMs)) }
    this.#kept = this.isLong
      ? { storedAt: now, storedAtMs: nowMs, rows: copy.rows.slice(), copy }
      : undefined
    return copy
  }
}

function isRecent(
  { storedAt, storedAtMs }: KeptRows<unknown>,
  now: bigint,
  nowMs: number,
): boolean {
  const passedMs = nowMs - storedAtMs
  return passedMs < momentMsMax && Math.abs(Number(now - storedAt) / 1e6 - passedMs) <= driftMsMax
}
