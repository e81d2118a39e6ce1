import { formatOf } from '@goethe/core/internal/format'
import { afterAll, expect, test, vi } from 'vitest'

// In these tests, the previous release knows only `attributes`.
vi.resetModules()
vi.doMock('../gossip/oldest-format.js', () => ({ oldestFormat: formatOf(['attributes']) }))
const { featureRefusal } = await import('./common-format.js')
afterAll(() => {
  vi.doUnmock('../gossip/oldest-format.js')
  vi.resetModules()
})

type Member = Parameters<typeof featureRefusal>[0][number]

const previous = { logFormat: formatOf(['attributes']) }
const present = { logFormat: formatOf(['attributes', 'merges', 'lists']) }
const inSync = [{ member: 'goethe-1' }]

const member = (name: string, report: Partial<Member['report']>, suspected = false): Member =>
  ({ member: name, suspected, report }) as Member
const leader = member('goethe-0', present)

test('a new feature waits while a member of the previous release is there', () => {
  expect(featureRefusal([leader, member('goethe-1', previous)], 'lists')).toMatchObject({
    code: 'GOETHE_FORMAT',
    message: expect.stringContaining('upgrade goethe-1 first') as string,
  })
  expect(featureRefusal([leader, member('goethe-1', present)], 'lists')).toBeUndefined()
  // A member that is gone for good must not keep the others from going on.
  expect(featureRefusal([leader, member('goethe-1', previous, true)], 'lists')).toBeUndefined()
})

test('an optional feature waits until all members know it, also those that are away', () => {
  expect(featureRefusal([leader, member('goethe-1', previous, true)], 'merges')).toBeDefined()
  expect(featureRefusal([leader, member('goethe-1', present)], 'merges')).toBeUndefined()
})

test('a new feature waits for every in-sync member, even a silent one', () => {
  const silent = member('goethe-1', previous, true)
  expect(featureRefusal([silent], 'lists', inSync)?.code).toBe('GOETHE_FORMAT')
  expect(featureRefusal([], 'lists', inSync)?.code).toBe('GOETHE_UNAVAILABLE')
})

test('a feature of the previous release waits for no report', () => {
  expect(featureRefusal([], 'attributes', inSync)).toBeUndefined()
})
