import { mustEqual } from '../src/measure'
import { measureOnce } from '../src/meter'
import type { Run, Sample, Scenario } from '../src/scenario'
import { measureCalls, timedCalls } from '../server/timed-calls'
import {
  type Reminder,
  type Scheduler,
  type SchedulerKind,
  bullMqKinds,
  goetheServer,
  inFlight,
} from './schedulers'

const dayMs = 86_400_000
const shortDelayMs = 100

export const scheduleScenario: Scenario = {
  name: 'schedule',
  title: 'schedule reminders for the next day, 1,000 single calls in flight, fsync',
  unit: 'reminders/s',
  ...compared(scheduleForLater, [goetheServer], 2),
}

export const deliverScenario: Scenario = {
  name: 'deliver',
  title: `schedule reminders with a delay of ${shortDelayMs} ms, and handle each, fsync`,
  unit: 'reminders/s',
  ...compared(scheduleAndHandle, [goetheServer], 2),
}

/** The goal of each of our kinds is `atLeast` times the rate of the faster BullMQ. */
export function compared(
  measure: (scheduler: Scheduler, run: Run) => Promise<Sample>,
  ours: readonly SchedulerKind[],
  atLeast: number,
): Pick<Scenario, 'contestants' | 'goals'> {
  const theirs = bullMqKinds.map(({ name }) => name)
  return {
    contestants: contestantsOf(measure, ours),
    goals: ours.map(({ name }) => ({ ours: name, theirs, atLeast })),
  }
}

export function contestantsOf(
  measure: (scheduler: Scheduler, run: Run) => Promise<Sample>,
  ours: readonly SchedulerKind[],
): Scenario['contestants'] {
  return [...ours, ...bullMqKinds].map(({ name, start }) => ({
    name,
    async run(run) {
      const scheduler = await start(run.directory)
      try {
        return await measure(scheduler, run)
      } finally {
        await scheduler.close()
      }
    },
  }))
}

/** About 100 bytes of JSON. */
export function reminder(number: number, delayMs: number): Reminder {
  return {
    number,
    notBeforeMs: Date.now() + delayMs,
    text: 'Your course begins tomorrow at nine, in room 4.',
  }
}

async function scheduleForLater(scheduler: Scheduler, { scale, verify }: Run): Promise<Sample> {
  let count = 0
  const schedule = () => scheduler.schedule(reminder(count++, dayMs), dayMs)
  await timedCalls(schedule, inFlight, scale.durationMs(1500))
  const { sample } = await measureCalls(schedule, inFlight, scale.durationMs(3000))
  if (verify) mustEqual('Waiting reminders', await scheduler.countWaiting(), count)
  return sample
}

/** The time runs from the first call to the last handled reminder, so it includes one delay. */
async function scheduleAndHandle(scheduler: Scheduler, { scale }: Run): Promise<Sample> {
  const handled = new Set<number>()
  let [count, faults, wanted] = [0, 0, 0]
  let onDone = (): void => undefined
  scheduler.work(({ number, notBeforeMs }) => {
    if (handled.has(number) || Date.now() < notBeforeMs) faults++
    if (handled.add(number).size === wanted) onDone()
  })
  const rateWith = async (more: number): Promise<number> => {
    wanted += more
    const start = performance.now()
    const done = new Promise<void>((resolve) => (onDone = resolve))
    const scheduleAll = async (): Promise<void> => {
      while (count < wanted) await scheduler.schedule(reminder(count++, shortDelayMs), shortDelayMs)
    }
    await Promise.all([done, ...Array.from({ length: inFlight }, scheduleAll)])
    return (more / (performance.now() - start)) * 1000
  }
  await rateWith(scale.events(4000))
  const more = scale.events(16_000)
  const sample = await measureOnce(async () => ({ count: more, rate: await rateWith(more) }))
  mustEqual('Reminders that came early or twice', faults, 0)
  return sample
}
