import { expect, it } from 'vitest'
import { missingTools } from './set-up.mjs'

it('a finished install lacks no tool, so it is not repeated', () => {
  expect(missingTools()).toEqual([])
})
