import { expect, test } from 'vitest'
import { collectTests } from '../conformance/runner.js'
import { runsAll } from './all-tests.js'
import { sampleOf } from './heavy-cases.js'

const titles = Array.from({ length: 800 }, (_, number) => `case ${number}`)

function chosen(variant: string, given: string[]): string[] {
  const collected = collectTests()
  const { describe: group, it: declare } = sampleOf(variant, collected)
  group('group', () => given.forEach((title) => declare(title, async () => {})))
  return collected.tests.map(({ title }) => title.replace('group > ', ''))
}

test('a sample has about an eighth of the cases, and the first of each group', () => {
  const sample = chosen('one', titles)
  expect(sample[0]).toBe('case 0')
  expect(sample.length / titles.length).toBeCloseTo(runsAll ? 1 : 1 / 8, 1)
})

test('a new case does not change which others run', () => {
  const longer = chosen('one', [titles[0]!, 'new', ...titles.slice(1)])
  expect(longer.filter((title) => title !== 'new')).toEqual(chosen('one', titles))
})

test('two variants cover more cases than one', () => {
  const both = new Set([...chosen('one', titles), ...chosen('other', titles)])
  expect(both.size).toBeGreaterThan(150)
})
