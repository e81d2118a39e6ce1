import { setTimeout as delay } from 'node:timers/promises'
import { eachInFlight } from '../../events/in-flight'
import { orderEvent } from '../../everyday/order-events'
import { mustEqual, rateOf } from '../../src/measure'
import type { Goal, Run, Sample } from '../../src/scenario'
import { median } from '../../src/statistics'
import { createDatabase, newPool } from '../database'
import { numbers, timedLaps } from '../laps'
import { bullMqs } from '../queues/bullmq'
import { besideBullMq, listening, polling } from '../queues/goethe'
import { oneStepWorkflows } from '../queues/goethe-workflows'
import { graphileWorker } from '../queues/graphile-worker'
import { type Job, type JobQueue, type JobQueueKind, connections } from '../queues/job-queue'
import { pgBoss } from '../queues/pg-boss'
import type { Workload } from '../scenario'
import { sizesOf } from '../sizes'

const waitTime = 'ms until a job starts'
const longestWait = 'ms at most'

/** The jobs of a lap arrive evenly during the longest interval at which a contestant polls. */
const arrivals = { jobs: 20, everyMs: 25 }

const lapTimeoutMs = 30_000

interface Contest {
  kinds: readonly JobQueueKind[]
  goals: Goal[]
  tenants?: number
}

const againstQueues: Contest = {
  kinds: [polling, pgBoss, graphileWorker],
  goals: [{ ours: polling.name, theirs: pgBoss.name, atLeast: 1 }],
}

export const singleJobs: Workload = {
  name: 'jobs',
  title: 'jobs that 32 clients send one by one',
  ...throughput('singleJobs', sendOneByOne, againstQueues),
}

export const batchedJobs: Workload = {
  name: 'job-batches',
  title: 'jobs in batches of 1,000',
  ...throughput('batchedJobs', sendInBatches, againstQueues),
}

export const fewTenants: Workload = {
  name: 'tenant-jobs',
  title: 'jobs of 10 tenants, with a limit for each',
  ...throughput('batchedJobs', sendInBatches, withTenants(10)),
}

export const manyTenants: Workload = {
  name: 'many-tenant-jobs',
  title: 'jobs of 10,000 tenants, with a limit for each',
  ...throughput('batchedJobs', sendInBatches, withTenants(10_000)),
}

export const bullMqJobs: Workload = {
  name: 'bullmq-jobs',
  title: 'jobs one by one, beside BullMQ',
  ...throughput('singleJobs', sendOneByOne, againstBullMq({ consumer: 6, workflows: 1.2 })),
}

export const bullMqBatches: Workload = {
  name: 'bullmq-batches',
  title: 'jobs in batches of 1,000, beside BullMQ',
  ...throughput('batchedJobs', sendInBatches, againstBullMq({ consumer: 1, workflows: 1 })),
}

export const jobStart: Workload = {
  name: 'job-start',
  title: 'a new job for an idle worker',
  unit: 'jobs/s',
  stocks: [],
  contestants: [polling, listening, pgBoss, graphileWorker].map((kind) => ({
    name: kind.name,
    run: (run) => measureStart(kind, run),
  })),
  goals: [{ ours: polling.name, theirs: pgBoss.name, metric: waitTime, atMost: 1 }],
  charted: [waitTime],
}

/** Graphile Worker has no limit for each tenant. */
function withTenants(tenants: number): Contest {
  return { kinds: [polling, pgBoss], goals: againstQueues.goals, tenants }
}

function againstBullMq(atLeast: { consumer: number; workflows: number }): Contest {
  const theirs = bullMqs.map(({ name }) => name)
  return {
    kinds: [besideBullMq, oneStepWorkflows, ...bullMqs],
    goals: [
      { ours: besideBullMq.name, theirs, atLeast: atLeast.consumer },
      { ours: oneStepWorkflows.name, theirs, atLeast: atLeast.workflows },
    ],
  }
}

function sendOneByOne(queue: JobQueue, jobs: Job[]): Promise<void> {
  return eachInFlight(jobs.length, 32, (index) => queue.send(jobs[index]!))
}

async function sendInBatches(queue: JobQueue, jobs: Job[]): Promise<void> {
  for (let first = 0; first < jobs.length; first += 1000) {
    await queue.sendAll(jobs.slice(first, first + 1000))
  }
}

function throughput(
  size: 'singleJobs' | 'batchedJobs',
  send: (queue: JobQueue, jobs: Job[]) => Promise<void>,
  { kinds, goals, tenants }: Contest,
): Omit<Workload, 'name' | 'title'> {
  async function measure(kind: JobQueueKind, run: Run): Promise<Sample[]> {
    const queue = await kind.open(newPool(await createDatabase(), connections), tenants)
    const ledger = new Ledger()
    await queue.work((job) => ledger.start(job))
    const sizes = sizesOf(run.scale)
    const samples = await timedLaps(run, async (durationMs) => {
      // A lap has a number of jobs, and the warm-up has more of them.
      const jobs = ledger.newJobs(sizes[size] * Math.round(durationMs / sizes.lapMs))
      const rate = await rateOf(jobs.length, async () => {
        await send(queue, jobs)
        await ledger.allCompleted(queue)
      })
      return { count: jobs.length, rate }
    })
    await queue.close()
    return samples
  }
  return {
    unit: 'jobs/s',
    stocks: [],
    contestants: kinds.map((kind) => ({
      name: kind.name,
      run: (run) => measure(kind, run),
    })),
    goals,
  }
}

/** The sender and the worker have objects and pools of their own, so only the database connects them. */
async function measureStart(kind: JobQueueKind, { scale, pause }: Run): Promise<Sample[]> {
  const database = await createDatabase()
  const sender = await kind.open(newPool(database, connections))
  const worker = await kind.open(newPool(database, connections))
  const ledger = new Ledger()
  await worker.work((job) => ledger.start(job))
  async function lap(): Promise<Sample> {
    const jobs = ledger.newJobs(arrivals.jobs)
    const sentMs = await Promise.all(
      jobs.map(async (job, index) => {
        await delay(index * arrivals.everyMs)
        const nowMs = performance.now()
        await sender.send(job)
        return nowMs
      }),
    )
    await ledger.allCompleted(worker)
    const waits = jobs.map((job, index) => ledger.startOf(job) - sentMs[index]!)
    const metrics = { [waitTime]: median(waits), [longestWait]: Math.max(...waits) }
    return { rate: 1000 / arrivals.everyMs, metrics }
  }
  // These laps are long and differ little, so there are few. The first one is the warm-up.
  const samples: Sample[] = []
  while (samples.length < (scale.isQuick ? 2 : 4)) {
    samples.push(await lap())
    await pause()
  }
  await Promise.all([sender.close(), worker.close()])
  return samples.slice(1)
}

/** Numbers the jobs, and checks that each of them starts exactly once. */
class Ledger {
  readonly #startsMs = new Map<number, number>()
  #created = 0
  #started = 0

  newJobs(count: number): Job[] {
    this.#created += count
    return numbers(count, this.#created - count).map((number) => orderEvent(number, 0).data)
  }

  start({ order }: Job): void {
    this.#started++
    this.#startsMs.set(order, performance.now())
  }

  startOf({ order }: Job): number {
    return this.#startsMs.get(order)!
  }

  async allCompleted(queue: JobQueue): Promise<void> {
    const deadline = performance.now() + lapTimeoutMs
    while (this.#startsMs.size < this.#created || (await queue.countOpen()) > 0) {
      if (performance.now() > deadline) throw new Error('Some jobs were not completed in time')
      await delay(2)
    }
    mustEqual('Jobs that started', this.#started, this.#created)
  }
}
