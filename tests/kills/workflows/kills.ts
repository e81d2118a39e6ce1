/** Runs the rounds on a directory, a database or a cluster of its own. */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { LocalCluster, hasEtcd } from '../../cluster/local-cluster.js'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import { Customers, ordersInRound } from './customers.js'
import { judge } from './judge.js'
import { drawsOfOrder, orders } from './orders.js'
import { type Log, type Target, type Way, hangMs, open } from './ways.js'
import type { Message } from './worker.js'

const processCount = 2

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(way: Way, rounds: number): Promise<string> {
  if (way === 'postgres') assert.ok(hasPostgres, "Install Debian's package postgresql")
  if (way === 'cluster') assert.ok(hasEtcd, "Install Debian's package etcd-server")
  await using folder = await tempFolder()
  await using database = way === 'postgres' ? await PostgresServer.start() : undefined
  await using cluster = way === 'cluster' ? await LocalCluster.start() : undefined
  const address = database?.address ?? cluster?.addresses.join() ?? join(folder.path, 'log')
  const target = { way, address }
  await using workers = new Processes<Target, Message>(folder.path)
  workers.fill(processCount, () => target)
  await using customers = new Customers(await openAsClient())
  const killed = { workers: 0, owners: 0, leaders: 0 }

  /** A round can kill the owner of the directory only if that is a worker. */
  async function openAsClient(): Promise<Log> {
    if (way === 'shared') await workers.owner()
    return open(target)
  }

  /** Kills a worker, and in every other round the owner or the leader too. */
  async function kill(round: number, owner: ChildProcess | undefined): Promise<void> {
    const victims = new Set([await busyWorker(workers)])
    if (owner && round % 2 === 0) victims.add(owner)
    for (const victim of victims) await workers.kill(victim)
    workers.fill(processCount, () => target)
    killed.workers += victims.size
    if (owner && victims.has(owner)) killed.owners++
    if (!cluster || round % 2 === 1) return
    await replaceLeader(cluster)
    killed.leaders++
  }

  for (let round = 0; round < rounds; round++) {
    if ('isOwner' in customers.log && customers.log.isOwner) await customers.reopen(openAsClient)
    const owner = way === 'shared' ? await workers.owner() : undefined
    await unlessStuck(customers, () => Promise.all([kill(round, owner), customers.order(round)]))
    if (round % 10 === 9) console.error(`${round + 1} of ${rounds} rounds`)
  }
  const { runs, records, events, refunds, resumptions } = await judge(
    customers.log,
    customers.results,
  )
  workers.assertRunning()
  const kills = Object.entries(killed)
    .filter(([, count]) => count > 0)
    .map(([who, count]) => `killed ${who}: ${count}`)
  return (
    `${way}, ${rounds} rounds (${kills.join(', ')}): ${runs} runs, ` +
    `${resumptions} resumptions, ${records} records, ${events} appended events, ${refunds} refunds, 0 lost, 0 stuck, 0 doubled.`
  )
}

/** Waits for a step in the middle of the round. Resolves with its process, during that step or the writes after it. */
async function busyWorker(workers: Processes<Target, Message>): Promise<ChildProcess> {
  const at = Math.floor(ordersInRound * drawsOfOrder * (0.25 + Math.random() / 2))
  const { pid } = await workers.until(
    'the steps begin',
    (_, recent) => ofType(recent, 'step')[at],
    hangMs,
  )
  await sleep(Math.random() * 100)
  return workers.withPid(pid)!
}

async function unlessStuck(customers: Customers, work: () => Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise((resolve) => (timer = setTimeout(resolve, hangMs, 'late')))
  if ((await Promise.race([work(), late]).finally(() => clearTimeout(timer))) !== 'late') return
  const flows = orders(customers.log)
  const stuck = await Promise.all([...customers.open].map((id) => flows.describe(id)))
  assert.fail(`The round hangs. These runs have no result: ${JSON.stringify(stuck)}`)
}

async function replaceLeader(cluster: LocalCluster): Promise<void> {
  const { name } = await cluster.leader()
  await cluster.end(name, 'SIGKILL')
  await cluster.leader(name)
  await cluster.run(name)
  await cluster.allInSync()
}
