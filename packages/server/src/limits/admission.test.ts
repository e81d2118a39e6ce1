import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { Admission, stranger } from './admission.js'
import { defaultConfig } from '../config/read-config.js'
import { type Identity, everybody } from '../identity.js'

const clock = manualClock()
const admission = (flags: Record<string, unknown>) =>
  new Admission(defaultConfig(flags).limits, clock)

test('an identity can send as many requests per second as the limit allows, all of them at once', () => {
  const limited = admission({ limitsRequestsPerSecond: 3 })
  const admitted = () => {
    try {
      limited.request(everybody)
      return true
    } catch {
      return false
    }
  }
  expect([admitted(), admitted(), admitted(), admitted()]).toEqual([true, true, true, false])
  clock.advance(334)
  expect([admitted(), admitted()]).toEqual([true, false])
  clock.advance(60_000)
  expect([admitted(), admitted(), admitted(), admitted()]).toEqual([true, true, true, false])
})

test('a refusal has a retry delay', () => {
  const limited = admission({ limitsRequestsPerSecond: 1 })
  limited.request(everybody)
  expect(() => {
    limited.request(everybody)
  }).toThrow(expect.objectContaining({ code: 'GOETHE_LIMIT', details: { retryDelayMs: 1000 } }))
  limited.request({ ...everybody, name: 'somebody else' })
})

test('waiting readers are counted by topic, and released only once', () => {
  const limited = admission({ limitsTailsPerTopic: 1 })
  const release = limited.tail('a')
  limited.tail({ prefix: 'a' })
  expect(() => limited.tail('a')).toThrow('limits.tailsPerTopic')
  release()
  release()
  limited.tail('a')
  expect(() => limited.tail('a')).toThrow('limits.tailsPerTopic')
})

test('a reader of a list counts in each topic, unless it is refused', () => {
  const limited = admission({ limitsTailsPerTopic: 1 })
  const release = limited.tail(['a', 'b', 'a'])
  expect(() => limited.tail(['c', 'b'])).toThrow("new events of 'b'")
  limited.tail('c')
  release()
  limited.tail(['a', 'b'])
})

test('the bytes in flight are limited in total', () => {
  const limited = admission({ limitsInFlightBytes: '64MiB' })
  const release = limited.bytes(64 * 1024 * 1024)
  expect(() => limited.bytes(1)).toThrow('limits.inFlightBytes')
  release()
  limited.bytes(1)
  expect(limited.inFlightBytes).toBe(1)
})

describe('of the bytes in flight', () => {
  const mebibyte = 1024 * 1024
  const caller = (name: string): Identity => ({ name, grants: [] })
  const [one, other] = [caller('one'), caller('other')]

  test('one caller leaves some for others, however much it sends', () => {
    const limited = admission({ limitsInFlightBytes: '256MiB' })
    limited.bytes(192 * mebibyte, one)
    expect(() => limited.bytes(1, one)).toThrow(
      "The unfinished appends of 'one' have 201326592 bytes",
    )
    limited.bytes(48 * mebibyte, other)
    expect(() => limited.bytes(1, other)).toThrow('its share')
  })

  test('each caller can have one message as long as there is room for it', () => {
    const limited = admission({ limitsInFlightBytes: '64MiB' })
    const release = limited.bytes(64 * mebibyte, one)
    expect(() => limited.bytes(1, other)).toThrow('limits.inFlightBytes')
    release()
    limited.bytes(64 * mebibyte, other)
  })

  test('all unidentified callers share a small part', () => {
    const limited = admission({ limitsInFlightBytes: '64MiB' })
    limited.bytes(4 * mebibyte, stranger)
    expect(() => limited.bytes(1, stranger)).toThrow('callers who are not known yet')
    limited.bytes(45 * mebibyte, one)
  })

  test('callers can use all if authentication is off', () => {
    const limited = admission({ limitsInFlightBytes: '64MiB' })
    for (let count = 0; count < 64; count++) limited.bytes(mebibyte, everybody)
    expect(limited.inFlightBytes).toBe(64 * mebibyte)
  })

  test('announced bytes do not count before they arrive', () => {
    const limited = admission({ limitsInFlightBytes: '64MiB' })
    limited.checkBytes(64 * mebibyte, one)
    expect(limited.inFlightBytes).toBe(0)
    expect(() => {
      limited.checkBytes(64 * mebibyte + 1, one)
    }).toThrow('limits.inFlightBytes')
  })
})
