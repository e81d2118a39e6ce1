/** Checks the reports of the workers against what the log has stored. */
import assert from 'node:assert/strict'
import type { BasicLogApi } from '@goethe/core'
import { type Reported, ofType } from '../reports.js'
import {
  type Message,
  type Queue,
  concurrencyMax,
  deadLetter,
  guilty,
  laneCount,
  queues,
} from './worker.js'

type Reports = readonly Reported<Message>[]

/** Resolves with the number of jobs. Rejects unless all are finished, and only the guilty ones are dead letters. */
export async function judgeOutcomes(log: BasicLogApi, reports: Reports): Promise<number> {
  const ended = new Set(ofType(reports, 'end').map(({ queue, sequence }) => `${queue} ${sequence}`))
  const unfinished: string[] = []
  let count = 0
  for (const queue of Object.keys(queues)) {
    for await (const { sequence } of log.read(queue)) {
      count++
      if (!ended.has(`${queue} ${sequence}`)) unfinished.push(`${queue} ${sequence}`)
    }
  }
  const expected = Object.values(guilty).map((sequence) => `risky ${sequence}`)
  assert.deepEqual(unfinished, expected, 'A job is lost')
  const letters = await log.read(deadLetter).toArray()
  const dead = letters.map(({ metadata }) => metadata!.deadLetter!)
  const names = dead.map(({ topic, sequence }) => `${topic} ${sequence}`)
  assert.deepEqual(names.toSorted(), expected.toSorted(), 'An innocent job is a dead letter')
  return count
}

/** Throws if live workers have broken the order of a lane, or exceeded the limit. */
export function judgeOrderAndLimit(reports: Reports): void {
  let running: { pid: number; queue: Queue; sequence: number }[] = []
  const finished = new Set<number>()
  for (const report of reports) {
    if (report.type === 'kill') running = running.filter(({ pid }) => pid !== report.pid)
    if (report.type !== 'start' && report.type !== 'end') continue
    const { pid, queue, sequence } = report
    const beside = running.filter((one) => one.queue === queue)
    if (report.type === 'end') {
      const own = beside.find((one) => one.pid === pid && one.sequence === sequence)
      running = running.filter((one) => one !== own)
      if (queue === 'ordered') finished.add(sequence)
      continue
    }
    if (queue === 'limited') assert.ok(beside.length < concurrencyMax, 'The limit is exceeded')
    if (queue === 'ordered') {
      const overlaps = beside.some((one) => (one.sequence - sequence) % laneCount === 0)
      const isNext = sequence <= laneCount || finished.has(sequence - laneCount)
      assert.ok(isNext && !overlaps, `Job ${sequence} has started out of its order`)
    }
    running.push({ pid, queue, sequence })
  }
}

/** Counts the jobs of the queue `risky` that have lost an attempt in which they did not begin. */
export function unbegunAttempts(reports: Reports): number {
  const starts = new Map<number, number>()
  const lost = new Set<number>()
  for (const { queue, sequence, attempt } of ofType(reports, 'start')) {
    if (queue !== 'risky') continue
    starts.set(sequence, (starts.get(sequence) ?? 0) + 1)
    if (attempt > starts.get(sequence)!) lost.add(sequence)
  }
  return lost.size
}
