import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { checkEvents } from './new-event.js'

class Money {
  #cents = 5
  get cents() {
    return this.#cents
  }
}

test.each([
  ['a Promise', Promise.resolve(1)],
  ['an instance of Map', new Map([[1, 2]])],
  ['an instance of Map Iterator', new Map([[1, 2]]).values()],
  ['an instance of Set', runInNewContext('new Set([1])')],
  ['an instance of RegExp', /a/],
  ['an instance of ArrayBuffer', new ArrayBuffer(1)],
  ['an instance of Money', new Money()],
  ['an Error', new Error('declined')],
  ['an Error', Object.assign(new Error('gone'), { code: 'ENOENT' })],
  ['an instance of Map', Object.assign(new Map([[1, 2]]), { name: 'items' })],
  ['NaN', Number('12,50')],
  ['Infinity', 1 / 0],
  ['an invalid Date', new Date('soon')],
])('%s is refused with its path, anywhere in an append', (what, value) => {
  const lossy = { items: [1, { value }] }
  for (const field of ['data', 'metadata']) {
    expect(() => checkEvents([{ data: 1 }, { [field]: lossy }])).toThrow(
      `'${field}.items[1].value' is ${what}.`,
    )
  }
})

test('values that keep their content pass', () => {
  class Marker {
    describe() {}
  }
  const data = {
    empty: [{}, Object.create(null), runInNewContext('({})'), new Marker(), null, undefined],
    converted: [new Date(), new URL('https://example.com'), Buffer.from('a'), new Uint8Array(0)],
    own: Object.assign(new Map([[1, 2]]), { toJSON: () => [1, 2] }),
    advised: [Object.fromEntries(new Map([[1, 2]])), Array.from(new Set([1]))],
    withoutMessage: Object.assign(new Error(), { code: 402 }),
    constructor: null,
  }
  expect(checkEvents({ data, metadata: data }).payloads).toHaveLength(1)
})
