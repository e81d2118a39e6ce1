import { expect, test } from 'vitest'
import { type ScheduledEvent, conditionText } from './scheduled-event.js'

test.for<[ScheduledEvent['unless'], string]>([
  [undefined, ''],
  [{ in: 'a', after: '7' }, 'any event after 7'],
  [
    { in: '*', after: '0', match: [{ types: ['A', 'B'], tags: ['c', 'd'] }] },
    'A or B with c and d in any topic',
  ],
  [
    { in: { prefix: 'b' }, after: '0', match: [{ types: ['A'] }, { tags: ['c'] }] },
    'A, or any event with c in b*',
  ],
  [{ in: ['a', 'b'], after: '0' }, 'any event in a, b'],
])('the condition %j reads "%s"', ([unless, text]) => {
  expect(conditionText({ topic: 'a', ...(unless && { unless }) })).toBe(text)
})
