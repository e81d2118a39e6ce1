import { expect, test } from 'vitest'
import { hasSystemLock } from './system-lock.js'

test('the installed addon loads', () => {
  expect(hasSystemLock()).toBe(true)
})
