import { expect, it } from 'vitest'
import { creepingClock } from '../../../../tests-support/creeping-clock.js'
import { TrimThrottle } from './trim-throttle.js'

it.for([
  { appended: 0, pauses: false },
  { appended: 100, pauses: true },
  { appended: 600_000, pauses: false },
])(
  'after a megabyte beside $appended appended bytes, a trim pauses: $pauses',
  async ({ appended, pauses }) => {
    const clock = creepingClock()
    let bytes = 0
    const throttle = new TrimThrottle(clock, () => bytes)
    throttle.begin()
    clock.advance(2)
    bytes += appended
    const done = throttle.afterRead(1024 * 1024).then(() => false)
    expect(await Promise.race([done, new Promise((resolve) => setImmediate(resolve, true))])).toBe(
      pauses,
    )
    clock.advance(10)
    await done
  },
)
