import { describe, expect, test } from 'vitest'
import { decodeText, encodingOf } from './text-encoding.js'

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')

describe('the encoding of a text', () => {
  test.each([
    ['a byte order mark of UTF-8', Buffer.from('\ufeffä'), 'utf-8', 'ä'],
    ['one of UTF-16', utf16('\ufeffä'), 'utf-16le', 'ä'],
    ['one of UTF-16 with the high byte first', utf16('\ufeffä').swap16(), 'utf-16be', 'ä'],
    ['UTF-16 without a mark', utf16('{"a":"ä"}'), 'utf-16le', '{"a":"ä"}'],
    ['UTF-16 without a mark, the high byte first', utf16('ab').swap16(), 'utf-16be', 'ab'],
    ['UTF-8', Buffer.from('ä'), 'utf-8', 'ä'],
    ['no bytes at all', Buffer.alloc(0), 'utf-8', ''],
  ])('%s', (_title, bytes, encoding, text) => {
    expect(encodingOf(bytes).encoding).toBe(encoding)
    expect(decodeText(bytes)).toBe(text)
  })

  test('a charset counts where the bytes show none', () => {
    expect(decodeText(Buffer.from([0xe4]), 'iso-8859-1')).toBe('ä')
    expect(decodeText(Buffer.from('\ufeffä'), 'iso-8859-1')).toBe('ä')
  })

  test('bytes that are no text, and unknown encodings, are refused', () => {
    expect(() => decodeText(Buffer.from([0x61, 0xe4]))).toThrow(TypeError)
    expect(() => decodeText(Buffer.from('a'), 'klingon')).toThrow(RangeError)
    expect(() => decodeText(Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]))).toThrow(RangeError)
  })
})
