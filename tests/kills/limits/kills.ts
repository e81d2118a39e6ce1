/** Runs the rounds, and judges them. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { Processes } from '../processes.js'
import { nowMs, ofType } from '../reports.js'
import { type Message, ackTimeoutMs, calls, renders } from './reports.js'
import { type Period, Usage } from './usage.js'
import type { Job } from './worker.js'

const processCount = 3
const measuredMs = 6000
const usedPercentMin = 90

/** The log counts a start when it hands the event over. The handler begins up to this much later. */
const startDelayMsMax = 200

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(
  way: 'shared' | 'postgres',
  kills: number,
  isTimed: boolean,
): Promise<string> {
  assert.ok(
    way === 'shared' || hasPostgres,
    "Install Debian's package postgresql, or set GOETHE_TEST_POSTGRES_BIN",
  )
  await using folder = await tempFolder()
  await using server = way === 'postgres' ? await PostgresServer.start(['fsync=on']) : undefined
  const startMs = nowMs()
  await using processes = new Processes<Job, Message>(folder.path)
  const address = server?.address ?? join(folder.path, 'log')
  const bySlot = Array.from({ length: processCount }, (_, slot) =>
    processes.start({ slot, address }),
  )
  await progressOf(processes)
  const periods = isTimed ? [await periodFrom(nowMs())] : []
  for (let kill = 0; kill < kills; kill++) {
    // Every other kill hits the owner of the directory.
    const turn = way === 'shared' ? bySlot.indexOf(await processes.owner()) + (kill % 2) : kill
    const slot = turn % processCount
    await processes.kill(bySlot[slot]!)
    bySlot[slot] = processes.start({ slot, address })
    // The log may keep the places of the dead process until its deliveries time out.
    const recoveredMs = nowMs() + ackTimeoutMs
    await progressOf(processes)
    if (isTimed) periods.push(await periodFrom(recoveredMs))
  }

  const usage = new Usage(processes.reports())
  const early = usage.earlyCalls(startMs)
  const summary = `${way}, ${kills} kills: at most ${usage.mostRenders} of ${renders.concurrency} jobs at once, ${early} starts ahead of the rate`
  assert.ok(usage.mostRenders <= renders.concurrency && early === 0, summary)
  return isTimed ? judgeTimes(usage, periods, summary) : summary
}

/** Waits until each process has finished another render, and one of them has made another call. */
async function progressOf(processes: Processes<Job, Message>): Promise<void> {
  await processes.until('all processes go on', (_, recent) => {
    const pids = new Set(ofType(recent, 'rendered').map(({ pid }) => pid))
    return processes.running.every(({ pid }) => pids.has(pid!)) && ofType(recent, 'call').length > 0
  })
}

async function periodFrom(fromMs: number): Promise<Period> {
  const toMs = fromMs + measuredMs
  await sleep(Math.max(toMs - nowMs(), 0))
  return { fromMs, toMs }
}

function judgeTimes(usage: Usage, periods: readonly Period[], heading: string): string {
  const calm = usage.within(periods)
  const whole = usage.within([{ fromMs: periods[0]!.fromMs, toMs: periods.at(-1)!.toMs }])
  const textOf = ({ concurrency, rate }: typeof calm): string =>
    `${concurrency.toFixed(1)} % of the concurrency, ${rate.toFixed(1)} % of the rate`
  const summary = [
    heading,
    `${calls.count + 1} starts took at least ${Math.floor(usage.shortestWindowMs)} ms, with a rate of ${calls.count} in ${calls.perMs} ms`,
    `used, without the ${ackTimeoutMs / 1000} s after each kill: ${textOf(calm)}`,
    `used, in the whole run: ${textOf(whole)}`,
  ].join('\n  ')
  assert.ok(
    usage.shortestWindowMs >= calls.perMs - startDelayMsMax,
    `The rate was exceeded. ${summary}`,
  )
  assert.ok(
    Math.min(calm.concurrency, calm.rate) >= usedPercentMin,
    `Too little was used. ${summary}`,
  )
  return summary
}
