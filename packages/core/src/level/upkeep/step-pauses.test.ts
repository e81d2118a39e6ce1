import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { manualClock } from '../../testing.js'
import { StepPauses } from './step-pauses.js'

it.each([
  { stepMs: 300, pauseMs: 300 },
  { stepMs: 3_600_000, pauseMs: 10_000 },
])('pauses for $pauseMs ms after a step of $stepMs ms', async ({ stepMs, pauseMs }) => {
  const clock = manualClock()
  const ended = new StepPauses(clock).run(async () => clock.advance(stepMs)).then(() => 'ended')
  const after = (ms: number): Promise<string> => {
    clock.advance(ms)
    return Promise.race([ended, setImmediate('pausing')])
  }
  await setImmediate()
  expect(await after(pauseMs - 1)).toBe('pausing')
  expect(await after(1)).toBe('ended')
})
