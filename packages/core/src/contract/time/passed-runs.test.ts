import { expect, it } from 'vitest'
import { checkSelector, withLetters } from '../arguments/position.js'
import { PassedRuns } from './passed-runs.js'

it('a read with dead letters does not skip what a read without them has passed', () => {
  const runs = new PassedRuns()
  const topics = checkSelector({ prefix: 'jobs' })
  const ids = { low: 10n, high: 30n }
  runs.add({ topics, match: undefined }, { low: 10n, high: 20n })
  expect(runs.rest({ topics, match: undefined }, ids, false)).toEqual({ low: 20n, high: 30n })
  expect(runs.rest({ topics: withLetters(topics), match: undefined }, ids, false)).toEqual(ids)
})
