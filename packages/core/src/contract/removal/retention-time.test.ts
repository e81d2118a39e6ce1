import { expect, it } from 'vitest'
import { RetentionTime } from './retention-time.js'
import type { StoredRetentionTime } from '../format/retention-time-record.js'
import { type ManualClock, manualClock } from '../../testing.js'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour
const year = 365 * day
const ns = (ms: number) => BigInt(ms) * 1_000_000n

function timeOf(clock: ManualClock, lastId = clock.now(), stored?: StoredRetentionTime) {
  const options = { clock, retentionNow: () => clock.now(), trustClock: false }
  const time = new RetentionTime(options, stored)
  time.begin(lastId)
  return time
}

function jump(clock: ManualClock, ms: number): void {
  clock.set(clock.now() + ns(ms))
}

it('goes with the clock', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  for (const ms of [1, minute, 3 * day, year]) {
    clock.advance(ms)
    expect(time.now()).toBe(clock.now())
  }
})

it('follows corrections of up to a minute', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  for (const ms of [-minute, minute, 1000]) {
    jump(clock, ms)
    expect(time.now()).toBe(clock.now())
    clock.advance(2 * minute)
  }
})

it('goes on at its own pace when the clock jumps ahead, and follows it after a day', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  const before = clock.now()
  jump(clock, year)
  expect(time.now()).toBe(before)
  clock.advance(23 * hour)
  expect(time.now()).toBe(before + ns(23 * hour))
  expect(time.aheadMs).toBe(year)
  clock.advance(hour)
  expect(time.now()).toBe(clock.now())
})

it('waits for another day when the clock jumps again', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  const before = clock.now()
  jump(clock, year)
  time.now()
  clock.advance(20 * hour)
  jump(clock, 2 * day)
  clock.advance(3 * hour)
  expect(time.now()).toBe(before + ns(23 * hour))
})

it('follows the clock again when that is set back', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  jump(clock, year)
  time.now()
  clock.advance(hour)
  jump(clock, -year + 3)
  expect(time.now()).toBe(clock.now())
  expect(time.aheadMs).toBe(0)
  jump(clock, -day)
  expect(time.now()).toBe(clock.now())
})

it('follows the clock at once when somebody confirms it', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  jump(clock, year)
  time.now()
  time.confirm()
  expect(time.now()).toBe(clock.now())
})

it('doubts a clock that is ahead of the last event as the log is opened', () => {
  const clock = manualClock()
  const lastId = clock.now()
  jump(clock, 40 * day)
  const time = timeOf(clock, lastId)
  expect(time.now()).toBe(lastId)
  clock.advance(day)
  expect(time.now()).toBe(clock.now())
})

it('doubts no clock in an empty log', () => {
  const clock = manualClock()
  expect(timeOf(clock, 0n).now()).toBe(clock.now())
})

it('doubts the clock still after a restart, although events were appended by it', () => {
  const clock = manualClock()
  const before = clock.now()
  const time = timeOf(clock)
  jump(clock, year)
  time.now()
  clock.advance(hour)
  time.arrived(clock.now())
  const stored = time.takeChange()
  expect(time.takeChange()).toBeUndefined()
  const restarted = timeOf(clock, clock.now(), stored)
  expect(restarted.now()).toBe(before + ns(hour))
  clock.advance(23 * hour)
  expect(restarted.now()).toBe(clock.now())
})

it('follows a clock that was set back while the log was closed', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  jump(clock, year)
  time.now()
  const stored = time.takeChange()
  jump(clock, -year + 1000)
  expect(timeOf(clock, clock.now() + ns(year), stored).now()).toBe(clock.now())
})

it('measures the age of events whose ids are ahead by when they arrived', () => {
  const clock = manualClock()
  const time = timeOf(clock, 0n)
  const ahead = clock.now() + ns(year)
  time.arrived(ahead)
  clock.advance(hour)
  time.arrived(ahead + 5n)
  expect(time.idOfAge(hour)).toBe(ahead)
  clock.advance(hour)
  expect(time.idOfAge(hour)).toBe(ahead + 5n)
  expect(time.idOfAge(3 * hour)).toBe(clock.now() - ns(3 * hour))
})

it('ages events alike before and after a clock that went ahead is believed', () => {
  const clock = manualClock()
  const time = timeOf(clock)
  jump(clock, 10 * day)
  const id = clock.now()
  time.arrived(id)
  clock.advance(hour)
  expect(time.idOfAge(hour)).toBe(id)
  expect(time.idOfAge(hour + 1)).toBeLessThan(id)
  time.confirm()
  expect(time.idOfAge(hour)).toBe(id)
  expect(time.idOfAge(hour + 1)).toBeLessThan(id)
})

it('keeps a bounded number of arrivals, and none makes an event older than it is', () => {
  const clock = manualClock()
  const time = timeOf(clock, 0n)
  const first = clock.now() + ns(year)
  const begin = clock.now()
  const minutes = 5000
  for (let count = 0; count < minutes; count++) {
    time.arrived(first + BigInt(count))
    clock.advance(minute)
  }
  expect(time.takeChange()!.arrivals.length).toBeLessThanOrEqual(256)
  for (const age of [1, 10, 100, 1000, 4000]) {
    const exact = (clock.now() - begin) / ns(minute) - BigInt(age)
    const found = time.idOfAge(age * minute) - first
    expect(found).toBeLessThanOrEqual(exact)
    // The result may be late, but only by a small part of the age.
    expect(exact - found).toBeLessThanOrEqual(BigInt(Math.ceil(age / 20) + 1))
  }
})

it('follows the clock wherever it goes when told to, or without a monotonic clock', () => {
  const clock = manualClock()
  const { elapsedMs: _, ...simple } = clock
  const retentionNow = () => clock.now()
  const times = [
    new RetentionTime({ clock, retentionNow, trustClock: true }, undefined),
    new RetentionTime({ clock: simple, retentionNow, trustClock: false }, undefined),
  ]
  jump(clock, year)
  for (const time of times) {
    time.begin(1n)
    expect(time.now()).toBe(clock.now())
  }
})
