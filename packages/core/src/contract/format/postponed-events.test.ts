import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { PostponedEvents } from './postponed-events.js'

const second = 1_000_000_000n
const sequence = fc.integer({ min: 1, max: 20 })
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ add: sequence, dueMs: fc.constantFrom(10, 20) }) },
  { weight: 1, arbitrary: fc.record({ delete: sequence }) },
  { weight: 1, arbitrary: fc.record({ deleteTo: sequence }) },
)

it('knows of each event what a map of all of them would, also when it was stored between', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const postponed = new PostponedEvents(undefined, 0n, 0)
      const expected = new Map<number, number>()
      for (const one of steps) {
        if ('add' in one) {
          postponed.add(one.add, one.dueMs)
          expected.set(one.add, one.dueMs)
        } else if ('delete' in one) {
          postponed.delete(one.delete)
          expected.delete(one.delete)
        } else {
          postponed.deleteTo(one.deleteTo)
          for (const known of expected.keys()) if (known <= one.deleteTo) expected.delete(known)
        }
        const stored = new PostponedEvents(postponed.toRecord(second, 0), second, 0)
        for (let at = 0; at <= 21; at++) {
          expect(postponed.dueMs(at)).toBe(expected.get(at))
          expect(stored.dueMs(at)).toBe(expected.get(at))
        }
      }
    }),
    checking(300),
  )
})

it('stores neighbours with the same time as one range', () => {
  const postponed = new PostponedEvents(undefined, 0n, 0)
  for (let at = 10_000; at > 0; at--) postponed.add(at, 500)
  expect(postponed.toRecord(second, 100)).toEqual({
    storedAt: second,
    ranges: [{ from: 1, to: 10_000, delayMs: 400 }],
  })
})

it('takes off the time that has passed since it was stored, whatever the monotonic time was', () => {
  const record = { storedAt: 10n * second, ranges: [{ from: 1, to: 1, delayMs: 5000 }] }
  expect(new PostponedEvents(record, 12n * second, 700).dueMs(1)).toBe(3700)
  expect(new PostponedEvents(record, 15n * second, 700).dueMs(1)).toBeUndefined()
})

it('waits for no longer than what was left when the clock was set back by a year', () => {
  const record = { storedAt: 40_000_000n * second, ranges: [{ from: 1, to: 1, delayMs: 5000 }] }
  expect(new PostponedEvents(record, second, 0).dueMs(1)).toBe(5000)
})
