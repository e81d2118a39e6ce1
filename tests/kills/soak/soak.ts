import assert from 'node:assert/strict'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import type { Addresses, Message, Usage } from './reports.js'

export type Job = { readonly directory: string } | Addresses

const lapsPerMinute = 3

/** In a shorter run, the caches and the first segments are still filling. */
const judgedMinutesMin = 15

/**
 * How much the median may grow from the second third of a run to the last. The disk changes by whole segments, and each
 * new client adds a producer to a cache that no run fills.
 */
const growthMax: Usage = { heapMb: 4, buffersMb: 16, descriptors: 8, diskMb: 70 }
const measures = Object.keys(growthMax) as (keyof Usage)[]

/** Prints a line for each lap, and resolves with a summary. Rejects if the usage does not level off. */
export async function soak(minutes: number): Promise<string> {
  await using folder = await tempFolder()
  await using processes = new Processes<Job, Message>(folder.path)
  processes.start({ directory: join(folder.path, 'log') })
  const { addresses } = await processes.until(
    'the server listens',
    (all) => ofType(all, 'ready')[0],
  )
  const samples = () => ofType(processes.reports(), 'usage')
  for (let lap = 1; lap <= minutes * lapsPerMinute; lap++) {
    processes.fill(3, () => addresses)
    const before = samples().at(-1)?.appendedMb ?? 0
    await sleep(60_000 / lapsPerMinute)
    const { usage, appendedMb } = samples().at(-1)!
    assert.ok(appendedMb > before, 'The appends have stopped')
    const used = measures.map((name) => `${name} ${usage[name].toFixed(1)}`).join(', ')
    const visits = ofType(processes.reports(), 'visit').length
    console.log(`Lap ${lap}: ${used}, after ${appendedMb.toFixed()} MB and ${visits} clients`)
    // The server is the oldest process.
    await processes.kill(processes.running[1]!)
  }
  const all = samples().map(({ usage }) => usage)
  const third = Math.floor(all.length / 3)
  const growthOf = (name: keyof Usage): number =>
    median(all.slice(-third), name) - median(all.slice(-2 * third, -third), name)
  const summary = `Growth in the last third: ${measures.map((name) => `${name} ${growthOf(name).toFixed(1)}`).join(', ')}.`
  if (minutes < judgedMinutesMin) return `${summary} A verdict needs ${judgedMinutesMin} minutes.`
  const growing = measures.filter((name) => growthOf(name) > growthMax[name])
  assert.deepEqual(growing, [], `${summary} These do not level off: ${growing.join(', ')}`)
  return `${summary} All of them level off.`
}

function median(usages: readonly Usage[], name: keyof Usage): number {
  return usages.map((usage) => usage[name]).sort((one, other) => one - other)[usages.length >> 1]!
}
