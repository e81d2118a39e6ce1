import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { appendSeries } from './append-series.js'

test('a series on a slow log ends after a second, with a whole group of topics', async () => {
  const clock = manualClock()
  const log = { appendAll: async () => (clock.advance(300), []) }
  const appends = 'a b c a b c a b c'.split(' ').map((topic) => ({
    entries: [{ topic, payloads: 'x' }],
    options: {},
  }))
  expect(await appendSeries(log, appends, clock)).toHaveLength(6)
})
