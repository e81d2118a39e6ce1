import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { creepingClock } from '../../../tests-support/creeping-clock.js'
import { manualClock } from '../../testing.js'
import { StepPauses } from './step-pauses.js'

it.each([
  { stepMs: 300, pauseMs: 300 },
  { stepMs: 3_600_000, pauseMs: 10_000 },
])('pauses for $pauseMs ms after a step of $stepMs ms', async ({ stepMs, pauseMs }) => {
  const clock = creepingClock()
  const ended = new StepPauses(clock).run(async () => clock.advance(stepMs)).then(() => 'ended')
  const after = (ms: number): Promise<string> => {
    clock.advance(ms)
    return Promise.race([ended, setImmediate('pausing')])
  }
  await setImmediate()
  expect(await after(pauseMs - 1)).toBe('pausing')
  expect(await after(1)).toBe('ended')
})

it.each([
  { kind: undefined, outcome: 'ended' },
  { kind: 'background', outcome: 'pausing' },
] as const)(
  'is $outcome after a step of the kind $kind if the clock stands still',
  async ({ kind, outcome }) => {
    const clock = manualClock()
    const ended = new StepPauses(clock, kind).run(async () => clock.advance(3)).then(() => 'ended')
    expect(await Promise.race([ended, setImmediate('pausing')])).toBe(outcome)
  },
)

it('leaves out the pause after a step during which it is told to skip', async () => {
  const clock = creepingClock()
  const pauses = new StepPauses(clock)
  const ended = pauses.run(async () => (clock.advance(300), pauses.skip())).then(() => 'ended')
  expect(await Promise.race([ended, setImmediate('pausing')])).toBe('ended')
})
