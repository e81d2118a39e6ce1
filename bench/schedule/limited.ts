/** A queue with a backlog, whose workers share a limit. */
import { setTimeout as sleep } from 'node:timers/promises'
import { mustEqual } from '../src/measure'
import type { Run, Sample, Scenario } from '../src/scenario'
import { compared, contestantsOf, reminder } from './rates'
import { type Limit, type Scheduler, goetheServer } from './schedulers'

const jobMs = 10
const workerCount = 3
const unused = 'unused %'

export const limitedScenario: Scenario = {
  name: 'limited',
  title: `jobs of ${jobMs} ms, ${workerCount} workers, 16 jobs at once in total, fsync`,
  unit: 'jobs/s',
  ...compared((scheduler, run) => workOff(scheduler, run, { concurrency: 16 }), [goetheServer], 1),
}

export const rateLimitedScenario: Scenario = {
  name: 'rate-limited',
  title: `jobs of ${jobMs} ms, ${workerCount} workers, 250 starts in 250 ms in total, fsync`,
  unit: 'jobs/s',
  contestants: contestantsOf(
    (scheduler, run) => workOff(scheduler, run, { count: 250, perMs: 250 }),
    [goetheServer],
  ),
  goals: [{ ours: goetheServer.name, metric: unused, atMost: 10 }],
}

/** The time runs from one start to another, a whole number of the rate's windows apart. */
async function workOff(scheduler: Scheduler, { scale }: Run, limit: Limit): Promise<Sample> {
  const [warmUp, measured] = [1000, scale.events(2000)]
  const total = warmUp + measured + 1
  await Promise.all(
    Array.from({ length: total }, (_, number) => scheduler.schedule(reminder(number, 0), 0)),
  )
  const startsMs: number[] = []
  const handled = new Set<number>()
  let [running, excess] = [0, 0]
  let onDone!: () => void
  const done = new Promise<void>((resolve) => (onDone = resolve))
  for (let worker = 0; worker < workerCount; worker++) {
    await scheduler.addLimitedWorker(limit, async ({ number }) => {
      startsMs.push(performance.now())
      running++
      if ('concurrency' in limit && running > limit.concurrency) excess++
      await sleep(jobMs)
      running--
      if (handled.add(number).size === total) onDone()
    })
  }
  await done
  mustEqual('Starts', startsMs.length, total)
  mustEqual('Starts beyond the concurrency', excess, 0)
  const perMs = measured / (startsMs.at(-1)! - startsMs[warmUp]!)
  const allowedPerMs =
    'concurrency' in limit ? limit.concurrency / jobMs : limit.count / limit.perMs
  return { rate: perMs * 1000, metrics: { [unused]: 100 * (1 - perMs / allowedPerMs) } }
}
