import { expect, it } from 'vitest'
import { Trace } from './trace.js'

it('an excerpt has the calls that a failure names, and those that remove or interrupt', () => {
  const trace = new Trace(false)
  const question = { topics: 'a' }
  trace.add(1, 'append', 'a')
  trace.add(2, 'read', question)
  trace.add(3, 'ends', 1, 1)
  trace.add(4, 'trim', { topic: 'z'.repeat(100) })
  trace.add(5, 'seek')
  trace.add(6, 'interrupt')
  trace.add(7, 'fails', 4, 'closed')
  trace.add(8, 'ends', 5, undefined)
  trace.add(9, 'ends', 2, 0)
  for (let moment = 10; moment < 100; moment++) trace.add(moment, 'topics')
  question.topics = 'changed'
  expect(trace.excerptFor('{ begun: 2, ended: 9 } misses a#5 (8, at 5, stored 1-10.5)')).toEqual([
    '1 append a',
    "2 read { topics: 'a' }",
    '3 ends 1 1',
    "4 trim { topic: 'zzz…' }",
    '6 interrupt',
    '7 fails 4 closed',
    '9 ends 2 0',
    ...[11, 94, 95, 96, 97, 98, 99].map((moment) => `${moment} topics`),
  ])
})

it('an excerpt of a long trace is short, and has the first call that the failure names', () => {
  const trace = new Trace(false)
  const moments = Array.from({ length: 500 }, (_, at) => at + 1)
  for (const moment of moments) trace.add(moment, 'trim', 'ab'.repeat(500))
  const excerpt = trace.excerptFor(moments.map((moment) => `{ begun: ${moment} }`).join())
  expect(excerpt[0]).toMatch(/^1 trim/)
  expect(excerpt.length).toBeLessThanOrEqual(60)
  expect(excerpt.join('\n').length).toBeLessThan(15_000)
})
