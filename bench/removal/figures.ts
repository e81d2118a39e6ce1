/** What the turns of the suite report, and the reads that check each result. */
import { mustEqual } from '../src/measure'
import type { Sample } from '../src/scenario'
import { median } from '../src/statistics'
import type { Row } from './rows'
import { type Trail, numbers } from './trail'
import type { TrailStore } from './trail-store'

export const unit = 'removed events/CPU s'
export const cpu = 'CPU ms'
export const cpuEach = 'CPU µs each'
export const elapsed = 'elapsed ms'
export const onDisk = 'MB on disk'
export const page = 'page ms'
export const scan = 'scan ms'

type Metrics = Record<string, number>

const pageEvents = 100
const pageReads = 21

export async function msOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await work()
  return performance.now() - start
}

/** Measures pages and a scan after a removal. Throws unless exactly the right events have their content. */
export async function readAfterwards(store: TrailStore, trail: Trail, row: Row): Promise<Metrics> {
  const pageMs: number[] = []
  while (pageMs.length < pageReads) pageMs.push(await msOf(() => store.firstPage(pageEvents)))
  let kept: number[] = []
  const scanMs = await msOf(async () => (kept = await store.kept()))
  const right = numbers(trail.events).filter(row.keeps(trail))
  mustEqual('Events with their content', kept.length, right.length)
  right.forEach((number, at) => mustEqual(`The event at place ${at}`, kept[at], number))
  return { [page]: median(pageMs), [scan]: scanMs }
}

export function sampleOf(trail: Trail, row: Row, cpuMs: number, more: Metrics): Sample {
  const removed = trail.events - numbers(trail.events).filter(row.keeps(trail)).length
  const metrics = { [cpu]: cpuMs, [cpuEach]: (cpuMs * 1000) / removed, ...more }
  return { rate: (removed / cpuMs) * 1000, metrics }
}
