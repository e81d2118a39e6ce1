import { expect, it } from 'vitest'
import { compareBytes } from './keyspace.js'
import { textKeys, textValues } from './text-encoding.js'

it('keys keep their bytes and their order', () => {
  const encoding = textKeys('')
  const ends = [[], [0], [0x20], [0x21], [0x7d], [0x7e], [0xff]]
  const keys = ends
    .flatMap((end) => Array.from({ length: 256 }, (_, byte) => Uint8Array.of(byte, ...end)))
    .sort(compareBytes)
  const texts = keys.map((key) => encoding.encode(key)).sort()
  expect(texts.map((text) => encoding.decode(text))).toEqual(keys)
})

it('the stored text does not change', () => {
  const key = Buffer.from('!~!!events!a~:\x00\xff', 'latin1')
  expect(textKeys('!~!').encode(key)).toBe('!~!!events!a~7e: 00~ff')
  expect(textValues.encode(Uint8Array.of(0, 255))).toBe('AP8=')
})

it('a value that is not base64 reads as empty', () => {
  expect(textValues.decode('?')).toHaveLength(0)
})
