import { expect, test } from 'vitest'
import { brokenIn } from './lists.js'
import { promisesOfOperations } from './postgres-operations.js'

// The test of the table compares it with the SQL, so this holds for the SQL too.
test('the operations of PostgreSQL keep all released keys, and need no new one', () => {
  expect(brokenIn('postgres-operations.txt', promisesOfOperations())).toEqual([])
})
