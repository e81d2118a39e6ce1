import { expect, test } from 'vitest'
import { additionsTo, broken } from './promises.js'

const read = ['goethe read', 'goethe read argument-1', 'goethe read --from <>']
const copy = ['goethe copy', 'goethe copy argument-1']
const readNeeds = 'needs goethe read argument-1'
const copyNeeds = 'needs goethe copy argument-1'
const first = ['# 0.1', ...read]
const second = [...first, '# 0.2', ...copy, copyNeeds]

test('a missing promise is reported with its first release', () => {
  expect(broken(second, [...read.slice(0, 2), 'goethe copy'])).toEqual([
    'missing: goethe read --from <> (promised since release 0.1)',
    'missing: goethe copy argument-1 (promised since release 0.2)',
  ])
})

test('an argument that has become required is reported', () => {
  expect(broken(first, [...read, readNeeds])).toEqual([
    `${readNeeds} (callers of release 0.1 may leave it out)`,
  ])
})

test('a new command may have required arguments, also after its release', () => {
  const present = [...read, ...copy, copyNeeds]
  expect(broken(first, present)).toEqual([])
  expect([...first, '# 0.2', ...additionsTo(first, present)]).toEqual(second)
  expect(broken(second, present)).toEqual([])
})

test('a requirement that a release has dropped cannot come back', () => {
  const relaxed = [...read, ...copy]
  expect(broken(second, relaxed)).toEqual([])
  const third = [...second, '# 0.3', ...additionsTo(second, relaxed)]
  expect(third.slice(second.length)).toEqual(['# 0.3', `no longer ${copyNeeds}`])
  expect(broken(third, [...relaxed, copyNeeds])).toEqual([
    `${copyNeeds} (callers of release 0.3 may leave it out)`,
  ])
  expect(additionsTo(third, relaxed)).toEqual([])
})

test('a release can neither withdraw a promise nor record a requirement that breaks one', () => {
  expect(additionsTo(second, ['goethe read', readNeeds])).toEqual([])
})
