import { expect, test } from 'vitest'
import type { ReadOptions } from '../api/read-api.js'
import { systemClock } from '../clock.js'
import { rangeOf } from './read-range.js'

function warningsOf(options: ReadOptions): string[] {
  const texts: string[] = []
  rangeOf(options, systemClock(), { scope: {}, onWarning: (text) => texts.push(text) })
  return texts
}

const [early, late] = ['2019-05-02', new Date('2019-05-06')]

test.each<ReadOptions>([
  { since: early, to: late },
  { from: early, until: late },
  { since: late, until: early },
])("a period in the wrong order for 'reverse' names 'since' and 'until': %o", (options) => {
  expect(warningsOf({ reverse: true, ...options })).toEqual([
    expect.stringContaining("'since' and 'until'"),
  ])
})

test.each<ReadOptions>([
  { since: early, until: late },
  { from: late, to: early },
  { from: late, to: late },
  { since: early, until: late, from: '2019-05-04' },
  // The last page of a read may begin beyond its end.
  { from: 5n, to: late },
  { from: { before: 5n }, to: late },
])('other reads backwards get no warning: %o', (options) => {
  expect(warningsOf({ reverse: true, ...options })).toEqual([])
})
