import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { isJson } from './json-check.js'
import {
  compactJson,
  elementsOfJson,
  indentJson,
  membersOfJson,
  quoteJsonMembers,
} from './json-text.js'

const numbers =
  '{ "id": 12345678901234567890,\r\n "price" : 0.10, "e": 1E+2, "text": " a , \\" b " }'

describe('JSON as it was written', () => {
  test('on one line it keeps its digits, strings and order', () => {
    expect(compactJson(numbers)).toBe(
      '{"id":12345678901234567890,"price":0.10,"e":1E+2,"text":" a , \\" b "}',
    )
    expect(compactJson('{"2":1, "1":2, "1":3}')).toBe('{"2":1,"1":2,"1":3}')
  })

  test('indented it keeps its digits', () => {
    expect(indentJson('{"a":[1.0,{}],"b":[]}')).toBe(
      '{\n  "a": [\n    1.0,\n    {}\n  ],\n  "b": []\n}',
    )
  })

  test('members and elements are cut out as they stand', () => {
    expect([...membersOfJson(numbers)]).toEqual([
      ['id', '12345678901234567890'],
      ['price', '0.10'],
      ['e', '1E+2'],
      ['text', '" a , \\" b "'],
    ])
    expect(elementsOfJson(' [ 1.0 , [2, 3], "]" ,null]')).toEqual(['1.0', '[2, 3]', '"]"', 'null'])
    expect([...membersOfJson('{}'), ...elementsOfJson('[ ]')]).toEqual([])
  })

  test('of several members with one name the last counts', () => {
    expect(membersOfJson('{"a":1,"\\u0061":2}').get('a')).toBe('2')
  })

  test('a member that is quoted comes out of JSON.parse as it was written', () => {
    const text = '[{"value" : { "n": 1.0, "value": 2 }}, {"other":"value", "value":"value"}]'
    expect(JSON.parse(quoteJsonMembers(text, 'value'))).toEqual([
      { value: '{"n":1.0,"value":2}' },
      { other: 'value', value: '"value"' },
    ])
  })

  test('a text that is deep and long takes no stack', () => {
    const deep = '['.repeat(100_000) + ']'.repeat(100_000)
    expect(elementsOfJson(deep)).toEqual([deep.slice(1, -1)])
    const long = JSON.stringify({ a: '"\\'.repeat(1_000_000) })
    expect(compactJson(long)).toBe(long)
  })

  test('each value is what JSON.parse makes of its text', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom(undefined, 1, '\t'), (value, space) => {
        const text = JSON.stringify(value, null, space)
        expect(compactJson(text)).toBe(JSON.stringify(value))
        expect(indentJson(text)).toBe(JSON.stringify(value, null, 2))
        if (Array.isArray(value)) {
          expect(elementsOfJson(text).map((element) => JSON.parse(element))).toEqual(
            JSON.parse(text),
          )
        } else if (typeof value === 'object' && value !== null) {
          const members = [...membersOfJson(text)].map(([name, member]) => [
            name,
            JSON.parse(member),
          ])
          expect(members).toEqual(Object.entries(JSON.parse(text) as object))
        }
      }),
    )
  })

  test('what JSON.parse refuses is none', () => {
    expect(['{"a":1}', '1e400', '{a:1}', ''].map(isJson)).toEqual([true, true, false, false])
  })
})
