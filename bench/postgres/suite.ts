import { preparePostgreSql } from '../events/postgresql-server'
import { installPeers } from '../src/install-peers'
import type { Suite } from '../src/suite'
import { withPool } from './database'
import { distant } from './distant'
import { type PostgresScenario, near, slow } from './scenario'
import { batches, loneAppends, servedAppends, transactionsReaching } from './scenarios/appends'
import { busyService } from './scenarios/busy-service'
import { manyClients, manyProcesses, oneClient } from './scenarios/commands'
import { costs } from './scenarios/costs'
import { disk } from './scenarios/disk'
import { tenfoldEvents, tenfoldLane, tenfoldRetries, tenfoldTopics } from './scenarios/growth'
import { imports } from './scenarios/imports'
import { inserts } from './scenarios/inserts'
import {
  batchedJobs,
  bullMqBatches,
  bullMqJobs,
  fewTenants,
  jobStart,
  manyTenants,
  singleJobs,
} from './scenarios/jobs'
import { appendMemory, readMemory } from './scenarios/memory'
import { roundTrips } from './scenarios/round-trips'
import { idleService, quietService, sparseService } from './scenarios/service'
import { upgrade } from './scenarios/upgrade'
import { serve } from './server'
import { sizesOf } from './sizes'
import { stockUp } from './stock'

/** The scenarios share their stores, so those that append the most come last. */
const scenarios: readonly PostgresScenario[] = [
  ...[roundTrips, tenfoldEvents, tenfoldTopics, tenfoldRetries, tenfoldLane, readMemory].map(near),
  slow(appendMemory),
  ...[oneClient, manyClients, manyProcesses].flatMap((workload) => [
    near(workload),
    slow(workload),
  ]),
  ...[oneClient, manyClients, singleJobs, bullMqJobs, busyService].map(distant),
  near(transactionsReaching(1.1)),
  slow(transactionsReaching(0.9)),
  ...[
    loneAppends,
    servedAppends,
    singleJobs,
    batchedJobs,
    fewTenants,
    manyTenants,
    jobStart,
    batches,
    imports,
  ].flatMap((workload) => [near(workload), slow(workload)]),
  ...[
    bullMqJobs,
    bullMqBatches,
    inserts,
    idleService,
    sparseService,
    quietService,
    busyService,
    disk,
    upgrade,
    costs,
  ].map(near),
]

/** Measures the log in PostgreSQL against other stores and queues on the same server. */
export const postgresSuite: Suite = {
  name: 'postgres',
  description:
    'Measures the log in PostgreSQL against a table, Emmett, pg-boss, Graphile Worker and BullMQ.',
  scenarios,
  rounds: 1,
  async prepare(report) {
    return { ...(await installPeers(report)), postgresql: await preparePostgreSql(report) }
  },
  async serve(directory, { selected, scale, report }) {
    const chosen = scenarios.filter((scenario) => selected.includes(scenario))
    const stop = await serve(directory, chosen)
    const start = performance.now()
    const stocks = new Set(chosen.flatMap(({ stocks }) => stocks))
    try {
      await Promise.all([...stocks].map((stock) => stockUp(stock, sizesOf(scale))))
      await withPool('postgres', (pool) => pool.query('checkpoint'))
    } catch (error) {
      await stop()
      throw error
    }
    report(
      `Filled ${stocks.size} databases in ${((performance.now() - start) / 1000).toFixed(0)} s`,
    )
    return stop
  },
  results: { json: 'postgres.json', chart: 'postgres.svg' },
}
