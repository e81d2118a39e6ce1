import { expect, test } from 'vitest'
import { appendJson } from './append-json.js'

const jsonWith = (metadata: string) =>
  appendJson('a', { type: '', tags: '', payload: '', metadata })

test('empty fields are left out', () => {
  expect(JSON.parse(jsonWith(' '))).toEqual({
    entries: [{ topic: 'a', events: [{ payload: '' }] }],
  })
})

test('the metadata keeps its digits', () => {
  expect(jsonWith('{"id":12345678901234567891}')).toContain(
    '"metadata":{"id":12345678901234567891}',
  )
})

test.each(['schemaVersion: 2', '[]', 'null', '{},"type":"A"'])('%s is no metadata', (text) => {
  expect(() => jsonWith(text)).toThrow('must be a JSON object')
})
