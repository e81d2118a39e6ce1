import type { Run as WorkflowRun } from '@goethe/workflows'
import { eachInFlight } from '../events/in-flight'
import { countOf, createDatabase, newPool } from '../postgres/database'
import { crash } from '../postgres/queues/job-queue'
import { type Packages, earlierPackages, ownPackages } from '../src/earlier-version'
import { mustEqual } from '../src/measure'
import type { Run, Sample, Scenario } from '../src/scenario'
import { median } from '../src/statistics'

const wakeUp = 'ms from the event to the result'
const heap = 'heap MB'
const [few, many] = ['500 waiting', '50,000 waiting']
const fewEarlier = `${few}, earlier version`

const full = { warmUps: 500, laps: 5, wakeUpsInLap: 20 }
const quick = { warmUps: 20, laps: 2, wakeUpsInLap: 5 }
const quickWaitingMax = 1000
const inFlight = 500

export const waitingRuns: Scenario = {
  name: 'waiting',
  title: 'wake one of many waiting runs',
  unit: 'wake-ups/s',
  contestants: [
    { name: few, run: (run) => measure(ownPackages, 500, run) },
    { name: many, run: (run) => measure(ownPackages, 50_000, run) },
    {
      name: fewEarlier,
      isEarlier: true,
      run: (run) => measure(earlierPackages(run.earlier!), 500, run),
    },
  ],
  // The heap should not grow at all. The tolerance covers compiled code and caches of a fixed size.
  goals: [
    { ours: many, theirs: few, metric: wakeUp, atMost: 1.5 },
    { ours: many, theirs: few, metric: heap, atMost: 1.2 },
    { ours: few, theirs: fewEarlier, atLeast: 0.9 },
  ],
  charted: [wakeUp, heap],
}

async function collect(run: WorkflowRun, order: number): Promise<unknown> {
  const payment = { types: ['Paid'], tags: [`order:${order}`] }
  return (await run.waitFor('paid', payment, { timeoutMs: 86_400_000 }))?.data
}

/** The measured process has started and executed all the runs, so its heap would show what they leave behind. */
async function measure(packages: Packages, size: number, { scale, pause }: Run): Promise<Sample[]> {
  const { warmUps, laps, wakeUpsInLap } = scale.isQuick ? quick : full
  const waiting = scale.isQuick ? Math.min(size, quickWaitingMax) : size
  const { workflows } = await packages.workflows()
  const { openPostgresLog } = await packages.postgres()
  const pool = newPool(await createDatabase())
  const log = await openPostgresLog(pool)
  const flows = workflows(log, { collect }, { watch: ['payments'], onError: crash })
  const worker = await flows.work({ concurrency: inFlight })
  const start = (order: number) => flows.start('collect', `order-${order}`, order)
  async function wake(order: number): Promise<number> {
    const began = performance.now()
    await log.append('payments', { type: 'Paid', tags: [`order:${order}`], data: order })
    mustEqual('The result', await flows.result(`order-${order}`), order)
    return performance.now() - began
  }

  const wakeUps = laps * wakeUpsInLap
  const parked = waiting + wakeUps
  await eachInFlight(parked + warmUps, inFlight, start)
  await worker.idle()
  await eachInFlight(warmUps, 16, (index) => wake(parked + index))
  await worker.idle()
  await pause()

  const samples: Sample[] = []
  for (let lap = 0; lap < laps; lap++) {
    const times: number[] = []
    // Each lap wakes old runs and young ones.
    for (let at = lap; at < wakeUps; at += laps)
      times.push(await wake(Math.floor((at * parked) / wakeUps)))
    await worker.idle()
    globalThis.gc?.()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    const metrics = { [wakeUp]: median(times), [heap]: (heapUsed + arrayBuffers) / 1e6 }
    samples.push({ rate: 1000 / median(times), metrics })
    await pause()
  }
  mustEqual('Waiting runs', await countOf(pool, "goethe.waiting where key like '%#paid'"), waiting)
  await worker.close()
  await log.close()
  return samples
}
