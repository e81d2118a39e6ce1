import { runInNewContext } from 'node:vm'
import { expect, test, vi } from 'vitest'
import { checkEvents } from './new-event.js'

let count = 0

/** Each call has its own type, because a warning comes once for each. */
function warningsOf(...events: object[]): string[] {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  const type = `Lossy${count++}`
  checkEvents(events.map((event) => ({ type, ...event })))
  return warn.mock.calls.map(([text]) => text as string)
}

class Money {
  #cents = 5
  get cents() {
    return this.#cents
  }
}

test.each([
  ['a Promise', Promise.resolve(1)],
  ['an instance of Map', new Map([[1, 2]])],
  ['an instance of Set', runInNewContext('new Set([1])')],
  ['an instance of RegExp', /a/],
  ['an instance of ArrayBuffer', new ArrayBuffer(1)],
  ['an instance of Money', new Money()],
  ['an Error', new Error('declined')],
  ['NaN', Number('12,50')],
  ['an invalid Date', new Date('soon')],
])('%s gets one warning with its path, anywhere in an append', (what, value) => {
  const lossy = { items: [1, { value }] }
  for (const field of ['data', 'metadata']) {
    expect(warningsOf({ data: 1 }, { [field]: lossy }, { [field]: lossy })).toEqual([
      expect.stringContaining(`'${field}.items[1].value' is ${what}.`),
    ])
  }
})

test('an error that keeps only its code gets a warning', () => {
  expect(warningsOf({ data: Object.assign(new Error('gone'), { code: 'ENOENT' }) })).toHaveLength(1)
})

test('values that keep their content get no warning', () => {
  class Marker {
    describe() {}
  }
  const data = {
    empty: [{}, Object.create(null), runInNewContext('({})'), new Marker(), null, undefined],
    converted: [new Date(), new URL('https://example.com'), Buffer.from('a'), new Uint8Array(0)],
    own: Object.assign(new Map([[1, 2]]), { toJSON: () => [1, 2] }),
    advised: [Object.fromEntries(new Map([[1, 2]])), Array.from(new Set([1]))],
    constructor: null,
  }
  expect(warningsOf({ data, metadata: data })).toEqual([])
})
