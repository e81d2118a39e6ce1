import { expect, test } from 'vitest'
import { checkReference } from './cursor-options.js'

test('a commit of an event that has come through JSON is refused with the remedy', () => {
  const event = { id: '7', sequence: 1 }
  expect(() => checkReference(event as never, 'orders')).toThrow('Convert it with BigInt(id)')
})
