import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { range } from '../../../conformance/support.js'
import { EventLog } from '../../level/event-log.js'
import { comparedTermsMax } from '../tuning.js'
import { scannedEventsMax } from '../../level/read/tuning.js'
import { checkQuery } from './event-query.js'

const unused = range(0, comparedTermsMax).map((at) => ({ tags: ['all', `unused:${at}`] }))

test('only a large query has an index', () => {
  expect(checkQuery({ tags: ['all'] })!.tree).toBeUndefined()
  expect(checkQuery(unused)!.tree).toBeDefined()
})

test('an event with repeated tags takes each way through the index once', () => {
  const tags = range(10, 41).map(String)
  const tree = checkQuery({ tags: [...tags, 'missing'] })!.tree!()
  expect(tree.matches(undefined, [...tags, ...tags])).toBe(false)
})

test('a large query finds what a small one with the same meaning finds', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const events = range(0, scannedEventsMax).map((at) => ({
    ...(at % 4 > 0 && { type: `T${at % 4}` }),
    tags: at % 11 === 0 ? [] : ['all', `a:${at % 5}`, `b:${at % 7}`],
  }))
  await log.append('a', events)
  for (const items of [
    [{ types: ['T1', 'T9'] }],
    [{ tags: ['a:1', 'b:2'] }, { tags: ['a:1', 'b:3'] }],
    [
      { types: ['T2'], tags: ['a:1'] },
      { types: ['T3'], tags: ['a:1', 'all'] },
    ],
  ]) {
    for (const topics of ['a', '*']) {
      const found = async (match: object[]): Promise<number[]> =>
        (await log.read(topics, { match }).toArray()).map(({ sequence }) => sequence)
      const expected = await found(items)
      expect(expected).not.toEqual([])
      expect(await found([...unused, ...items])).toEqual(expected)
    }
  }
})
