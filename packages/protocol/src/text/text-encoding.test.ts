import { expect, test } from 'vitest'
import { textOfBody, utf8OfBody } from './exact-json.js'

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')
const hex = (digits: string): Buffer => Buffer.from(digits, 'hex')

test.each<[string, Buffer, string | undefined, string]>([
  ['a byte order mark of UTF-8', Buffer.from('\ufeffä'), undefined, 'ä'],
  ['one of UTF-16', utf16('\ufeffä'), undefined, 'ä'],
  ['one of UTF-16 with the high byte first', utf16('\ufeffä').swap16(), undefined, 'ä'],
  ['a mark and another charset', Buffer.from('\ufeffä'), 'iso-8859-1', 'ä'],
  ['UTF-16 without a mark', utf16('{"a":"ä"}'), 'utf-16le', '{"a":"ä"}'],
  ['UTF-8', Buffer.from('ä'), undefined, 'ä'],
  ['no bytes at all', Buffer.alloc(0), undefined, ''],
  ['Latin-1', hex('e4'), 'iso-8859-1', 'ä'],
  ['the signs of windows-1252', hex('80968493'), 'windows-1252', '€–„“'],
  ['the Korean of Windows', hex('8c63bee7b2e1'), 'euc-kr', '똠양꿍'],
  ['the Chinese of Hong Kong', hex('b260a4f496f5'), 'big5', '深水埗'],
])('a body with %s is decoded', (_title, bytes, charset, text) => {
  expect(textOfBody(bytes, 'The body', charset)).toBe(text)
  expect(Buffer.from(utf8OfBody(bytes, charset))).toEqual(Buffer.from(text))
})

test.each<[string, Buffer, string | undefined, string]>([
  ['invalid bytes', hex('ff61'), undefined, 'not UTF-8; send UTF-8, or name the charset'],
  ['an unknown charset', hex('61'), 'klingon', 'unknown charset'],
  ['UTF-16 without a mark or a charset', utf16('{}'), undefined, 'charset=utf-16le'],
  ['the high byte first', utf16('{}').swap16(), undefined, 'charset=utf-16be'],
  ['UTF-32', hex('fffe000061000000'), undefined, 'send UTF-8'],
])('a body with %s is refused', (_title, bytes, charset, message) => {
  expect(() => textOfBody(bytes, 'The body', charset)).toThrow(message)
  expect(() => utf8OfBody(bytes, charset)).toThrow(message)
})
