/** Many workers on the log's own pool. A pool that saves connections in service.ts must not slow them down. */
import { advisedQueue } from '../../src/advised-queue'
import { type Packages, earlierPackages, ownPackages } from '../../src/earlier-version'
import { mustEqual, rateOf } from '../../src/measure'
import type { Run, Sample } from '../../src/scenario'
import { addressOf, createDatabase } from '../database'
import { numbers, timedLaps } from '../laps'
import { crash } from '../queues/job-queue'
import type { Workload } from '../scenario'
import { earlierGoethe, goethe } from '../service/services'
import { sizesOf } from '../sizes'

const consumers = 6

export const busyService: Workload = {
  name: 'busy-service',
  title: 'six consumers of a topic that gets one event after the other',
  unit: 'jobs/s',
  stocks: [],
  contestants: [
    { name: goethe.name, run: (run) => measure(ownPackages, run) },
    {
      name: earlierGoethe.name,
      isEarlier: true,
      run: (run) => measure(earlierPackages(run.earlier!), run),
    },
  ],
  goals: [{ ours: goethe.name, theirs: earlierGoethe.name, atLeast: 0.9 }],
}

async function measure(packages: Packages, run: Run): Promise<Sample[]> {
  const { openPostgresLog } = await packages.postgres()
  const log = await openPostgresLog(addressOf(await createDatabase()))
  const queues = numbers(consumers).map((number) => advisedQueue(log, 'orders', `worker-${number}`))
  const workers = (await Promise.all(queues)).map((newWorker) => newWorker())
  let jobs = 0
  for (const worker of workers) worker.run(() => void jobs++).catch(crash)
  const { singleJobs, lapMs } = sizesOf(run.scale)
  const samples = await timedLaps(run, async (durationMs) => {
    const events = Math.round((singleJobs / consumers) * (durationMs / lapMs))
    jobs = 0
    const rate = await rateOf(events * consumers, async () => {
      for (const number of numbers(events))
        await log.append('orders', { type: 'Ordered', data: { number } })
      await Promise.all(workers.map((worker) => worker.idle()))
    })
    mustEqual('Jobs that started', jobs, events * consumers)
    return { count: jobs, rate }
  })
  await Promise.all(workers.map((worker) => worker.close()))
  await log.close()
  return samples
}
