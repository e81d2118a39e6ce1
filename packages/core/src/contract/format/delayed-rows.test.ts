import { expect, it } from 'vitest'
import { DelayedRows } from './delayed-rows.js'

const nanoseconds = (ms: number): bigint => BigInt(ms) * 1_000_000n

/** Its items are due times, and it counts how many of them it has converted. */
function listOf(length: number) {
  const counts = { converted: 0 }
  const list = new DelayedRows(Array<number>(length).fill(60_000), (dueMs, sinceMs) => {
    counts.converted++
    return { delayMs: dueMs - sinceMs }
  })
  const first = list.toRecord(0n, 0)
  counts.converted = 0
  return { list, counts, first }
}

it('a long list converts only the items that have changed', () => {
  const { list, counts, first } = listOf(10_000)
  expect(list.toRecord(nanoseconds(100), 100)).toBe(first)
  list.splice(1, 2, [70_000])
  const { storedAt, rows } = list.toRecord(nanoseconds(200), 200)
  expect([counts.converted, storedAt, rows.length, rows[1]]).toEqual([
    1,
    0n,
    9999,
    { delayMs: 70_000 },
  ])
  expect(rows[2]).toBe(first.rows[3])
  expect([first.rows.length, first.rows[1]]).toEqual([10_000, { delayMs: 60_000 }])
})

it.each([
  ['a list is short', 10, 100, 100],
  ['ten seconds have passed', 1000, 10_000, 10_000],
  ['somebody has set the clock', 1000, 5000, 100],
])('the delays begin now if %s', (_, length, wallMs, nowMs) => {
  const { storedAt, rows } = listOf(length).list.toRecord(nanoseconds(wallMs), nowMs)
  expect([storedAt, rows[0]]).toEqual([nanoseconds(wallMs), { delayMs: 60_000 - nowMs }])
})
