import { expect, test } from 'vitest'
import { whyKeepFormat } from './common-format.js'

type Members = Parameters<typeof whyKeepFormat>[0]

const member = (name: string, logFormat: number | undefined, suspected = false): Members[number] =>
  ({ member: name, suspected, report: { logFormat } }) as Members[number]

test('the log keeps its format while a member of an earlier version is there', () => {
  const old = member('goethe-1', undefined)
  expect(whyKeepFormat([member('goethe-0', 2), old], 'attributes')).toMatchObject({
    code: 'GOETHE_FORMAT',
    message: expect.stringContaining('upgrade goethe-1 first') as string,
  })
  expect(
    whyKeepFormat([member('goethe-0', 2), member('goethe-1', 2)], 'attributes'),
  ).toBeUndefined()
  // A member that is gone for good must not keep the others from going on.
  expect(
    whyKeepFormat([member('goethe-0', 2), member('goethe-1', undefined, true)], 'attributes'),
  ).toBeUndefined()
})

test('merges wait until all members know them, also those that are away', () => {
  expect(
    whyKeepFormat([member('goethe-0', 6), member('goethe-1', 2, true)], 'merges'),
  ).toBeDefined()
  expect(whyKeepFormat([member('goethe-0', 6), member('goethe-1', 6)], 'merges')).toBeUndefined()
})
