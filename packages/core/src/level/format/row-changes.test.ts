import { expect, it } from 'vitest'
import { type RowKind, changeBetween } from './row-changes.js'

type Row = { key: number; delayMs: number }

const kind = {
  keyOf: ({ key }: Row) => key,
  isSame: () => true,
  delayOf: ({ delayMs }: Row) => delayMs,
} as Partial<RowKind<Row, number>> as RowKind<Row, number>

it('the passing of time changes no row', () => {
  const before = [1, 2, 3].map((key) => ({ key, delayMs: 1000 * key }))
  const after = before.map(({ key, delayMs }) => ({ key, delayMs: Math.max(delayMs - 1500, 0) }))
  expect(changeBetween(kind, before, after)).toEqual({ passedMs: 1500, removed: [], put: [] })
})
