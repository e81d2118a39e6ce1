import { expect, test } from 'vitest'
import { hasLongNumber } from './long-numbers.js'

test.each([
  ['9007199254740993', true],
  ['1234567000000000000000', true],
  ['-0.12345678901234567891', true],
  ['[9007199254740992,9007199254740993]', true],
  [String.raw`["\\",9007199254740993,""]`, true],
  [String.raw`"\"9007199254740993"`, false],
  ['1.2345678901234568e-05', false],
  ['1.5000000000000000', false],
  ['0.0000000000000000', false],
])('%s loses digits: %s', (json, loses) => {
  expect(hasLongNumber(json)).toBe(loses)
})

test('a long text is no problem', () => {
  expect(hasLongNumber(`["${'x'.repeat(15e6)}",9007199254740993]`)).toBe(true)
})
