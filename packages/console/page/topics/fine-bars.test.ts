import { expect, it } from 'vitest'
import { fineBars, fineWidthMs } from './fine-bars.js'

it('only a short span has finer bars than the index', () => {
  const widths = [0, 600_000, 86_400_000].map((spanMs) => fineWidthMs(spanMs, 3_600_000))
  expect(widths).toEqual([1000, 30_000, undefined])
})

it.for([
  [100, 3001, [2, 1, 0, 1, 0], 4],
  [500, 3000, [0, 1, 1, 0, 0], 3],
] as const)(
  'counts the events from %i to %i, and asks nothing for empty bars',
  async ([beginMs, endMs, counts, seeks]) => {
    const events = [100, 999, 1000, 3000].map((ms, at) => ({
      time: new Date(ms).toJSON(),
      sequence: at + 7,
    }))
    let asked = 0
    const bars = await fineBars(
      { beginMs, endMs, widthMs: 1000, lastSequence: 10 },
      async (timeMs) => {
        asked++
        return events.find(({ time }) => Date.parse(time) >= timeMs) ?? null
      },
    )
    expect([bars.slice(-5).map(({ count }) => count), asked]).toEqual([counts, seeks])
  },
)
