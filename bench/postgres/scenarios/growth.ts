/** Whether a call takes longer in a log that has ten times as much of something. */
import { advisedQueue } from '../../src/advised-queue'
import { mustEqual } from '../../src/measure'
import type { Goal, Run, Sample } from '../../src/scenario'
import { median } from '../../src/statistics'
import { type Pool, createDatabase, withPool } from '../database'
import { callsOf, numbers, timedLaps } from '../laps'
import type { Workload } from '../scenario'
import { sizesOf } from '../sizes'
import { byTag, byTopic, openLog, smallByTag, smallByTopic } from '../stores/goethe'
import { type StockedKind, eventsOfOrder, mustBeStocked } from '../stores/order-store'
import { appendingLaps } from './appending-laps'

const [small, large] = ['Goethe', 'Goethe, tenfold']
const [loadTime, commandTime, jobTime] = ['µs a load', 'µs a command', 'µs a job']
const hourMs = 3_600_000

export const tenfoldEvents = ofOrders('events', smallByTag, byTag)
export const tenfoldTopics = ofOrders('topics', smallByTopic, byTopic)
export const tenfoldRetries = ofBacklog('retries', 'delayed retries')
export const tenfoldLane = ofBacklog('lane', 'events in one ordered lane')

function goalsFor(...metrics: string[]): Goal[] {
  return metrics.map((metric) => ({ ours: large, theirs: small, metric, atMost: 1.5 }))
}

function ofOrders(what: string, ...kinds: [StockedKind, StockedKind]): Workload {
  return {
    name: `tenfold-${what}`,
    title: `ten times the ${what}`,
    unit: 'loads and commands/s',
    stocks: kinds,
    contestants: kinds.map((kind, index) => ({
      name: index === 0 ? small : large,
      run: (run) => withPool(kind.database, (pool) => measureOrders(run, pool, kind)),
    })),
    goals: goalsFor(loadTime, commandTime),
  }
}

async function measureOrders(run: Run, pool: Pool, kind: StockedKind): Promise<Sample[]> {
  const orders = kind.events(sizesOf(run.scale)) / eventsOfOrder
  const store = await kind.open(pool)
  async function timeOf(method: 'load' | 'command'): Promise<number> {
    const order = Math.floor(Math.random() * orders)
    const start = performance.now()
    mustBeStocked(order, await store[method](order))
    return (performance.now() - start) * 1000
  }
  const samples = await appendingLaps(run, pool, kind, async (durationMs) => {
    const loads: number[] = []
    const commands: number[] = []
    const calls = await callsOf([0], durationMs, async () => {
      loads.push(await timeOf('load'))
      commands.push(await timeOf('command'))
    })
    return { ...calls, metrics: { [loadTime]: median(loads), [commandTime]: median(commands) } }
  })
  await store.close()
  return samples
}

type Backlog = 'retries' | 'lane'

function ofBacklog(backlog: Backlog, what: string): Workload {
  const contestant = (name: string, share: number) => ({
    name,
    run: async (run: Run) =>
      withPool(await createDatabase(), (pool) =>
        measureBacklog(run, pool, backlog, sizesOf(run.scale).backlog * share),
      ),
  })
  return {
    name: `tenfold-${backlog}`,
    title: `ten times the ${what}`,
    unit: 'jobs/s',
    stocks: [],
    contestants: [contestant(small, 0.1), contestant(large, 1)],
    goals: goalsFor(jobTime),
  }
}

/** Each step appends a job, and takes and acknowledges the next one. So the backlog keeps its size. */
async function measureBacklog(
  run: Run,
  pool: Pool,
  backlog: Backlog,
  size: number,
): Promise<Sample[]> {
  const log = await openLog(pool)
  const jobOf = (number: number) => ({ type: 'Job', tags: ['account:1'], data: number })
  await log.append('jobs', numbers(size).map(jobOf))
  const newWorker = await advisedQueue(log, 'jobs', 'worker')
  const consumer = newWorker(backlog === 'lane' ? { orderBy: 'account' } : {})
  const deliveries = consumer[Symbol.asyncIterator]()
  let [appended, taken] = [size, 0]
  async function take() {
    const next = await deliveries.next()
    if (next.done === true) throw new Error('The consumer has ended')
    mustEqual('Next job', next.value.event.data, taken++)
    return next.value
  }
  if (backlog === 'retries') {
    const nacks: Promise<void>[] = []
    while (nacks.length < size) nacks.push((await take()).nack({ delayMs: hourMs }))
    await Promise.all(nacks)
  }
  const samples = await timedLaps(run, async (durationMs) => {
    const { count, perSecond } = await callsOf([0], durationMs, async () => {
      await log.append('jobs', jobOf(appended++))
      await (await take()).ack()
    })
    return { count, rate: perSecond, metrics: { [jobTime]: 1e6 / perSecond } }
  })
  const [cursor] = await log.cursors({ topic: 'jobs' })
  mustEqual('Jobs that wait', cursor?.lag, size)
  await log.close()
  return samples
}
