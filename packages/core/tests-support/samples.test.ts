import { expect, test } from 'vitest'
import { collectTests } from '../conformance/runner.js'
import { runsAll } from './all-tests.js'
import { sampleOf } from './samples.js'

const titles = Array.from({ length: 3200 }, (_, number) => `case ${number}`)

function chosen(variant: string, given: string[]): string[] {
  const collected = collectTests()
  const { describe: group, it: declare } = sampleOf(variant, collected)
  group('group', () => given.forEach((title) => declare(title, async () => {})))
  return collected.tests.map(({ title }) => title.replace('group > ', ''))
}

test('a sample has about one case in 64', () => {
  const share = chosen('one', titles).length / titles.length
  expect(Math.abs(share * (runsAll ? 1 : 64) - 1)).toBeLessThan(0.3)
})

test('a sample declares each group that has a case, and no empty one', () => {
  const groups: string[] = []
  const { describe: group, it: declare } = sampleOf('one', {
    describe: (title, body) => (groups.push(title), body()),
    it: () => undefined,
  })
  group('outer', () => {
    for (const title of titles) group(title, () => declare(title, async () => {}))
  })
  expect(groups).toEqual(['outer', ...chosen('one', titles)])
})

test('a new case does not change which others run', () => {
  const longer = chosen('one', [titles[0]!, 'new', ...titles.slice(1)])
  expect(longer.filter((title) => title !== 'new')).toEqual(chosen('one', titles))
})

test('two variants cover more cases than one', () => {
  const both = new Set([...chosen('one', titles), ...chosen('other', titles)])
  expect(both.size).toBeGreaterThan(75)
})
