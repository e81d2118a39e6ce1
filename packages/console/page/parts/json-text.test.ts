import { expect, it } from 'vitest'
import { indented, jsonText } from './json-text.js'

it('breaks JSON into lines and keeps every digit', () => {
  const text = '{"id":1769860800000000001,"tags":["a, b","\\"{"],"none":[ ],"more":{"x":1.50}}'
  expect(indented(text)).toBe(`{
  "id": 1769860800000000001,
  "tags": [
    "a, b",
    "\\"{"
  ],
  "none": [],
  "more": {
    "x": 1.50
  }
}`)
})

it('leaves other text alone', () => {
  expect(indented('{"id":')).toBeUndefined()
  expect(indented('Faust')).toBeUndefined()
  expect(indented('17')).toBe('17')
})

it('keeps all of deeply nested JSON, and says if a value is too deep', () => {
  const text = `${'['.repeat(50_000)}1${']'.repeat(50_000)}`
  expect(indented(text)!.replaceAll(/\s/g, '')).toBe(text)
  expect(jsonText(JSON.parse(text))).toContain('cannot show this value')
})
