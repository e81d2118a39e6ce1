import { expect, test, vi } from 'vitest'
import type { EventReader } from '../api/read-api.js'
import { gridOf } from './bucket-grid.js'
import { type HistogramSource, countByRuns } from './histogram.js'

test('a histogram in a zone jumps over decades without events', async () => {
  const times = ['1970-01-02T11:00Z', '1999-07-01T10:00Z', '2026-03-01T11:00Z'].map(
    (text) => new Date(text),
  )
  const within = (from: bigint, to: bigint) =>
    times.filter((time) => BigInt(+time) * 1_000_000n >= from && BigInt(+time) * 1_000_000n < to)
  const count = vi.fn<HistogramSource['count']>(async ({ from, to }) =>
    within(from, to).map((start) => ({ start, count: 1, bytes: 0 })),
  )
  const read: HistogramSource['read'] = ({ since, until, reverse }) => {
    const time = within(since as bigint, until as bigint).at(reverse ? -1 : 0)
    return { toArray: async () => (time ? [{ time }] : []) } as EventReader
  }
  const range = { from: 0n, to: 2n ** 63n, intervalNs: 60_000_000_000n }
  const grid = gridOf('2h', 'Europe/Berlin', 60_000)
  const buckets = await countByRuns({ count, read }, { ...range, ...grid })
  expect(buckets).toEqual(times.map((start) => ({ start, count: 1, bytes: 0 })))
  expect(count.mock.calls.length).toBeLessThan(8)
})
