import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Goal, Run, Sample } from '../../src/scenario'
import { answerOf } from '../answer-of'
import { type CommandLap, sendCommands } from '../command-clients'
import { withPool } from '../database'
import { type Calls, numbers } from '../laps'
import type { Workload } from '../scenario'
import { sizesOf } from '../sizes'
import { allStores, logs } from '../stores/all'
import { emmett } from '../stores/emmett'
import { eventsTable } from '../stores/events-table'
import type { OrderStoreKind } from '../stores/order-store'
import { appendingLaps } from './appending-laps'

const processPath = fileURLToPath(new URL('command-process.js', import.meta.url))

const goalsOfMany: Goal[] = logs.flatMap(({ name }) => [
  { ours: name, theirs: eventsTable.name, atLeast: 0.9 },
  { ours: name, theirs: emmett.name, atLeast: 2 },
])

export const oneClient: Workload = {
  name: 'command',
  title: 'commands, 1 client',
  ...onAllStores((kind, run) => inThisProcess(kind, run, 1)),
  goals: logs.map(({ name }) => ({ ours: name, theirs: emmett.name, atLeast: 0.9 })),
}

export const manyClients: Workload = {
  name: 'commands',
  title: 'commands, 32 clients',
  ...onAllStores((kind, run) => inThisProcess(kind, run, 32)),
  goals: goalsOfMany,
}

export const manyProcesses: Workload = {
  name: 'processes',
  title: 'commands, 32 clients in 3 processes',
  ...onAllStores((kind, run) => inProcesses(kind, run, 32, 3)),
  goals: goalsOfMany,
}

function onAllStores(
  measure: (kind: OrderStoreKind, run: Run) => Promise<Sample[]>,
): Pick<Workload, 'unit' | 'stocks' | 'contestants'> {
  return {
    unit: 'commands/s',
    stocks: allStores,
    contestants: allStores.map((kind) => ({ name: kind.name, run: (run) => measure(kind, run) })),
  }
}

function inThisProcess(kind: OrderStoreKind, run: Run, clientsOfAll: number): Promise<Sample[]> {
  const { orders } = sizesOf(run.scale)
  return withPool(kind.database, async (pool) => {
    const store = await kind.open(pool)
    const samples = await appendingLaps(run, pool, kind, (durationMs) =>
      sendCommands(store, { clients: numbers(clientsOfAll), clientsOfAll, orders, durationMs }),
    )
    await store.close()
    return samples
  })
}

async function inProcesses(
  kind: OrderStoreKind,
  run: Run,
  clientsOfAll: number,
  processes: number,
): Promise<Sample[]> {
  const { orders, warmUpMs } = sizesOf(run.scale)
  const children = numbers(processes).map(() =>
    fork(processPath, [kind.database], { execArgv: [] }),
  )
  await Promise.all(children.map(answerOf))
  async function lap(durationMs: number): Promise<Calls> {
    const shares = await Promise.all(
      children.map((child, index) => {
        const clients = numbers(clientsOfAll).filter((client) => client % processes === index)
        child.send({ clients, clientsOfAll, orders, durationMs } satisfies CommandLap)
        return answerOf<Calls>(child)
      }),
    )
    return shares.reduce((sum, { count, perSecond }) => ({
      count: sum.count + count,
      perSecond: sum.perSecond + perSecond,
    }))
  }
  // Each process compiles the code for itself, so the warm-up is longer.
  await lap(warmUpMs)
  return withPool(kind.database, (pool) => appendingLaps(run, pool, kind, lap))
}
