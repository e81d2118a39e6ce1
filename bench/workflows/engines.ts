/** The same workflow of five trivial steps in each engine. Each has a database of its own, and 16 connections. */
import type { UndoOptions } from '@goethe/workflows'
import { addressOf, countOf, newPool, withPool } from '../postgres/database'
import { crash } from '../postgres/queues/job-queue'
import { type Packages, earlierPackages, ownPackages } from '../src/earlier-version'
import { mustEqual } from '../src/measure'
import type { Contestant, Run } from '../src/scenario'
import { peerModule } from '../src/stores/peer-module'

export interface Engine {
  /** Starts a run, and resolves with its result once that is stored. */
  run(id: string): Promise<number>
  /** Counts the results of steps in the database. */
  countSteps(): Promise<number>
  close(): Promise<void>
}

export interface EngineKind {
  name: string
  open(database: string, earlier: Run['earlier']): Promise<Engine>
}

export const steps = 5
export const runsAtOnceMax = 64
const connections = 16

/** Returns the number of steps. */
async function fiveSteps(
  step: (name: string, work: () => Promise<number>) => Promise<number>,
): Promise<number> {
  let sum = 0
  for (let index = 0; index < steps; index++) sum += await step(`step-${index}`, async () => 1)
  return sum
}

export const goethe: EngineKind = {
  name: 'Goethe',
  open: (database) => openGoethe(ownPackages, database),
}

export const goetheWithUndos: EngineKind = {
  name: 'Goethe, with undos',
  open: (database) => openGoethe(ownPackages, database, { undo: ['refund', 17] }),
}

export const earlierGoethe: EngineKind = {
  name: 'earlier version',
  open: (database, earlier) => openGoethe(earlierPackages(earlier!), database),
}

async function openGoethe(
  packages: Packages,
  database: string,
  options?: UndoOptions,
): Promise<Engine> {
  const { workflows } = await packages.workflows()
  const { openPostgresLog } = await packages.postgres()
  const log = await openPostgresLog(newPool(database, connections))
  const flows = workflows(
    log,
    {
      five: (run) => fiveSteps((name, work) => run.step(name, work, options)),
      refund: () => crash(new Error('A completed run was undone')),
    },
    { onError: crash },
  )
  const worker = await flows.work({ concurrency: runsAtOnceMax })
  return {
    run: (id) => flows.run('five', id),
    async countSteps() {
      const records = await log.read('workflows', { match: { types: ['Done'] } }).toArray()
      const undos = records.filter((record) => 'owes' in record.json<object>()).length
      mustEqual('Stored undos', undos, options ? records.length / 2 : 0)
      return records.length - undos
    },
    async close() {
      await worker.close()
      await log.close()
    },
  }
}

/** The parts of DBOS that the benchmark uses. */
interface Dbos {
  setConfig(config: object): void
  launch(): Promise<void>
  shutdown(): Promise<void>
  registerWorkflow<Workflow>(workflow: Workflow, options: { name: string }): Workflow
  runStep(work: () => Promise<number>, options: { name: string }): Promise<number>
  withNextWorkflowID(id: string, call: () => Promise<number>): Promise<number>
}

/** The caller's process executes the run at once, without a queue. That is the fastest way that DBOS has. */
export const dbos: EngineKind = {
  name: 'DBOS',
  async open(database) {
    const { DBOS } = peerModule<{ DBOS: Dbos }>('@dbos-inc/dbos-sdk')
    const five = DBOS.registerWorkflow(
      () => fiveSteps((name, work) => DBOS.runStep(work, { name })),
      { name: 'five' },
    )
    DBOS.setConfig({
      name: 'bench',
      systemDatabaseUrl: addressOf(database),
      systemDatabasePoolSize: connections,
      runAdminServer: false,
      enableOTLP: false,
      tracingEnabled: false,
      logLevel: 'error',
    })
    await DBOS.launch()
    return {
      run: (id) => DBOS.withNextWorkflowID(id, five),
      countSteps: () => withPool(database, (pool) => countOf(pool, 'dbos.operation_outputs')),
      close: () => DBOS.shutdown(),
    }
  },
}

export function eachEngine(
  measure: (kind: EngineKind, run: Run) => ReturnType<Contestant['run']>,
): Contestant[] {
  return [goethe, earlierGoethe, dbos].map((kind) => ({
    name: kind.name,
    isEarlier: kind === earlierGoethe,
    run: (run) => measure(kind, run),
  }))
}
