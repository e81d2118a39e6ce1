import { expect, test } from 'vitest'
import { broken } from './promises.js'

const read = ['goethe read', 'goethe read argument-1', 'goethe read --from <>']
const readNeeds = 'needs goethe read argument-1'

test('a missing promise is reported', () => {
  expect(broken(read, read.slice(0, 2))).toEqual(['lacks goethe read --from <>'])
})

test('an argument that has become required is reported', () => {
  expect(broken(read, [...read, readNeeds])).toEqual([readNeeds])
})

test('a requirement may stay or go', () => {
  expect(broken([...read, readNeeds], [...read, readNeeds])).toEqual([])
  expect(broken([...read, readNeeds], read)).toEqual([])
})

test('a new command may have required arguments', () => {
  const copy = ['goethe copy', 'goethe copy argument-1', 'needs goethe copy argument-1']
  expect(broken(read, [...read, ...copy])).toEqual([])
})
