import { expect, test } from 'vitest'
import { bytesOfBase64, bytesOfHex } from './binary-text.js'

test('bytes come back from base64 and hexadecimal', () => {
  const bytes = Buffer.from([0, 255, 10, 13])
  expect(bytesOfBase64(bytes.toString('base64'))).toEqual(bytes)
  expect(bytesOfHex('00FF0a0d')).toEqual(bytes)
  expect(bytesOfBase64('')).toHaveLength(0)
})

test.each(['_w==', '/w', '/w=', '/w== ', 'not base64, really?', '===='])(
  '%j is no base64',
  (text) => {
    expect(bytesOfBase64(text)).toBeUndefined()
  },
)

test.each(['f', 'zz', '0x00', 'ff '])('%j is not hexadecimal', (text) => {
  expect(bytesOfHex(text)).toBeUndefined()
})
