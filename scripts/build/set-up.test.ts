import { expect, it } from 'vitest'
import { missingTools } from './set-up.ts'

it('a finished install lacks no tool, so it is not repeated', () => {
  expect(missingTools()).toEqual([])
})
