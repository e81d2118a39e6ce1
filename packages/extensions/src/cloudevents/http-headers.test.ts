import { expect, test } from 'vitest'
import { attributesOfHeaders, headersOfAttributes } from './http-headers.js'

const needed = { 'ce-specversion': '1.0', 'ce-id': '1', 'ce-source': '/a', 'ce-type': 't' }
const subjectOf = (text: string) => {
  return attributesOfHeaders({ ...needed, 'ce-subject': text }, 'The request').get('subject')
}

test('text is encoded as the CloudEvents specification shows it', () => {
  const subject = 'Euro € 😀'
  const headers = headersOfAttributes(new Map([['subject', subject]]))
  expect(headers).toEqual({ 'ce-subject': 'Euro%20%E2%82%AC%20%F0%9F%98%80' })
  expect(subjectOf(headers['ce-subject']!)).toBe(subject)
})

test('only spaces, quotation marks, percent signs and unprintable characters are encoded', () => {
  const characters = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code))
  const ascii = characters.join('')
  const { 'ce-x': header } = headersOfAttributes(new Map([['x', ascii]]))
  const unchanged = characters.filter((character) => /[!#$&-~]/.test(character))
  expect(header!.replaceAll(/%[0-9A-F]{2}/g, '')).toBe(unchanged.join(''))
  expect(decodeURIComponent(header!)).toBe(ascii)
})

test.each([
  ['"a b"', 'a b'],
  ['"a \\"b\\" %63"', 'a "b" c'],
  ['100%', '100%'],
  ['%e2%82%ac', '€'],
  ['a%2525', 'a%25'],
])('the header %s means %s', (header, text) => {
  expect(subjectOf(header)).toBe(text)
})

test('encoded bytes that are not UTF-8 are refused', () => {
  expect(() => subjectOf('%C0%A0')).toThrow("the header 'ce-subject' has encoded bytes")
})

test('the content type is the only header that says what the data is', () => {
  const headers = { ...needed, 'ce-datacontenttype': 'text/plain', 'content-type': 'image/png' }
  expect(attributesOfHeaders(headers, 'The request').get('datacontenttype')).toBe('image/png')
})
