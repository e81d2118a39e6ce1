import { expect, it } from 'vitest'
import { calm } from '../../tests-support/gossip-world.js'
import { clocksAhead, majorityClockMs } from './member-clocks.js'
import type { MemberView } from './membership-view.js'

const hour = 3_600_000

function viewOf(member: string, clockMs: number, more: Partial<MemberView> = {}): MemberView {
  return {
    member,
    storeId: member,
    incarnation: member,
    address: member,
    generation: 1,
    version: 1,
    report: { ...calm, clockMs },
    self: false,
    phi: 0,
    suspected: false,
    silentMs: 0,
    ...more,
  }
}

it('returns the latest time that more than half of the clocks have reached', () => {
  const timeOf = (...clocks: number[]) =>
    majorityClockMs(clocks.map((clockMs, index) => viewOf(`m${index}`, clockMs)))
  expect(timeOf(hour, 5, 3)).toBe(5)
  expect(timeOf(hour, 5)).toBe(5)
  expect(timeOf(1, 5, 3)).toBe(3)
  expect(timeOf(4, 1, 3, 2)).toBe(2)
  expect(timeOf(7)).toBe(7)
  expect(timeOf()).toBeUndefined()
})

it('adds the time since a clock was sent', () => {
  const members = [viewOf('a', 10_000), viewOf('b', 9000, { silentMs: 700 }), viewOf('c', 0)]
  expect(majorityClockMs(members)).toBe(9700)
})

it('ignores suspected members', () => {
  const members = [viewOf('a', hour), viewOf('b', 5, { suspected: true })]
  expect(majorityClockMs(members)).toBe(hour)
})

it('returns how far each clock is ahead of the majority', () => {
  const members = [
    viewOf('a', 2 * hour),
    viewOf('b', hour),
    viewOf('c', hour - 5),
    viewOf('d', 0, { suspected: true }),
  ]
  expect(clocksAhead(members)).toEqual([
    { member: 'a', aheadMs: hour },
    { member: 'b', aheadMs: 0 },
    { member: 'c', aheadMs: -5 },
  ])
})
