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

test('one member that holds the format holds it for all', () => {
  const holder = member('goethe-1', 1)
  const members = [{ ...holder, report: { ...holder.report, knownFormat: 6 } }]
  expect(whyKeepFormat(members, 'attributes')?.message).toContain('end format.hold on goethe-1')
})

test('a feature waits for every in-sync member, even a silent one', () => {
  const inSync = [{ member: 'goethe-1' }]
  expect(whyKeepFormat([member('goethe-1', 1, true)], 'attributes', inSync)?.code).toBe(
    'GOETHE_FORMAT',
  )
  expect(whyKeepFormat([], 'attributes', inSync)?.code).toBe('GOETHE_UNAVAILABLE')
})
