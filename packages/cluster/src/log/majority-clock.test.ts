import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import type { MemberView } from '../gossip/membership-view.js'
import { MajorityClock } from './majority-clock.js'

const hour = 3_600_000

function membersWith(...clocks: number[]): MemberView[] {
  return clocks.map((clockMs) => {
    return { suspected: false, silentMs: 0, report: { clockMs } } as unknown as MemberView
  })
}

test('the time is that of most members, not of the local clock', () => {
  const clock = manualClock()
  const right = Number(clock.now() / 1_000_000n)
  clock.set(clock.now() + BigInt(hour) * 1_000_000n)
  const majority = new MajorityClock(
    clock,
    () => membersWith(right + hour, right, right),
    () => {},
  )
  expect(majority.now()).toBe(BigInt(right) * 1_000_000n)
  clock.advance(500)
  expect(majority.now()).toBe(BigInt(right + 500) * 1_000_000n)
})

test('the time is that of the local clock while no other member has reported its own', () => {
  const clock = manualClock()
  expect(
    new MajorityClock(
      clock,
      () => [],
      () => {},
    ).now(),
  ).toBe(clock.now())
})

test('a wrong local clock is reported once, and again after it was right', () => {
  const clock = manualClock()
  const told: number[] = []
  const right = Number(clock.now() / 1_000_000n)
  const others = (): MemberView[] => {
    const now = right + clock.elapsedMs()
    return membersWith(now, now, Number(clock.now() / 1_000_000n))
  }
  const majority = new MajorityClock(clock, others, (aheadMs) => told.push(aheadMs))
  const turn = (aheadMs: number): void => {
    clock.set(BigInt(right + clock.elapsedMs() + aheadMs) * 1_000_000n)
    for (let count = 0; count < 3; count++) {
      clock.advance(1000)
      majority.now()
    }
  }
  for (const aheadMs of [hour, 0, -hour]) turn(aheadMs)
  expect(told).toEqual([hour, -hour])
})
