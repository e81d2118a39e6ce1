import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { bytesOfText, textOfBytes } from './utf8.js'

it('encodes and decodes as the platform does', async () => {
  const text = fc.oneof(
    fc.string({ maxLength: 80, size: 'max' }),
    fc.string({ unit: 'binary' }),
    fc.constant('\ufeffa'),
  )
  await fc.assert(
    fc.property(text, (given) => {
      expect(Buffer.from(bytesOfText(given))).toEqual(Buffer.from(given))
      const framed = Buffer.from(`<${given}>`)
      expect(textOfBytes(framed, 1, framed.length - 1)).toBe(given)
    }),
    checking(200),
  )
})
