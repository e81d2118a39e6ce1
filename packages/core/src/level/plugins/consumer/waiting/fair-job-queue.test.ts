import { expect, it } from 'vitest'
import { newJob } from '../job.js'
import { FairJobQueue } from './fair-job-queue.js'

it.each([10, 10_000])('a job costs two looks at a limit with %i values', (values) => {
  const running = new Set<string>()
  let looks = 0
  const turns = new FairJobQueue((key) => ++looks > 0 && !running.has(key))
  const add = (sequence: number, key: string): void =>
    turns.add({ ...newJob({ topic: 'jobs', id: BigInt(sequence), sequence }), key })
  // All values but one are at their limit, and have more work.
  for (let value = 1; value < values; value++) {
    running.add(`full-${value}`)
    add(value, `full-${value}`)
  }
  expect(turns.first()).toBeUndefined()
  for (let number = 0; number < 100; number++) add(values + number, 'free')
  looks = 0
  for (let number = 0; number < 100; number++) {
    expect(turns.first()?.task.sequence).toBe(values + number)
    turns.removeFirst(true)
    running.add('free')
    expect(turns.first()).toBeUndefined()
    running.delete('free')
    turns.wake('free')
  }
  expect(looks).toBe(199)
})
