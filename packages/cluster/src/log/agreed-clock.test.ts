import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import type { MemberView } from '../gossip/membership-view.js'
import { AgreedClock } from './agreed-clock.js'

const right = 1_800_000_000_000
const hour = 3_600_000

/** Returns how far the earliest and the latest time are ahead, given how far each clock is. */
function aheadOf(own: number, others: number[], down: number[] = [], inSyncCount = 3) {
  const view = (suspected: boolean) => (ahead: number) =>
    ({ suspected, silentMs: 50, report: { clockMs: right + ahead - 50 } }) as MemberView
  const members = [...others.map(view(false)), ...down.map(view(true))]
  const clock = new AgreedClock(manualClock(new Date(right + own)), () => ({
    members,
    inSyncCount,
  }))
  return [clock.earliest(), clock.latest()].map((time) => time && Number(time / 1_000_000n) - right)
}

test.for([hour, -hour])('one of three clocks changes nothing if it is %d ms ahead', (wrong) => {
  expect(aheadOf(wrong, [0, 0])).toEqual([0, 0])
  expect(aheadOf(0, [wrong, 0])).toEqual([0, 0])
})

test('two clocks that differ make events late, never early', () => {
  for (const [own, other] of [
    [hour, 0],
    [0, hour],
  ] as const)
    expect(aheadOf(own, [other])).toEqual([0, hour])
})

test('the last time of a member that is down outvotes a slow clock', () => {
  expect(aheadOf(0, [-hour], [0])).toEqual([0, 0])
})

test('a delay counts from the local clock if gossip is only a little behind it', () => {
  expect(aheadOf(0, [-200, -300])).toEqual([-200, 0])
})

test('the local clock alone decides only while no other member stores the writes', () => {
  expect(aheadOf(hour, [])[0]).toBeUndefined()
  expect(aheadOf(hour, [], [], 2)[0]).toBeUndefined()
  expect(aheadOf(hour, [], [], 1)[0]).toBe(hour)
})
