import { expect, test } from 'vitest'
import { numberOf } from './written-number.js'

test.for([
  ['007', '7', '7'],
  ['−.50', '-0.50', undefined],
  ['1,250', '1250', '1.250'],
  ['0,250', undefined, '0.250'],
  ['1234.567', '1234.567', undefined],
  ['1.234.567,8-', undefined, '-1234567.8'],
  ['(1,23,456.00)', '-123456.00', undefined],
  ["+1'234.5", '1234.5', undefined],
  ['1\u202f234,5', undefined, '1234.5'],
  ['1,5E-3', undefined, '1.5E-3'],
  ['12345678901234567890', '12345678901234567890', '12345678901234567890'],
  ...['5,-', '-', '.', '-5-', '1,2,3', '1 23', '5 kg', '1e999', '0x10'].map((text) => [text]),
])('%s has these readings with a decimal point and a comma', ([text, withPoint, withComma]) => {
  expect([numberOf(text!, '.'), numberOf(text!, ',')]).toEqual([withPoint, withComma])
})
