import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { GoetheError } from '../../contract/errors.js'
import { EventLog } from '../../index.js'
import { jobRetryMsMax, leftoversDelayMs } from './tuning.js'
import { manualClock } from '../../testing.js'
import { BackgroundJob } from './background-job.js'

const unreadable = new GoetheError('GOETHE_READ_FAILED', 'The store could not be read')

/** Lets the promises of a run settle. */
const turn = () => new Promise((resolve) => setImmediate(resolve))

function setUp(work: () => Promise<boolean | void>) {
  const clock = manualClock()
  const committer = { failure: undefined as GoetheError | undefined }
  const errors: GoetheError[] = []
  const runs: number[] = []
  const onError = (error: GoetheError) => void errors.push(error)
  const job = new BackgroundJob({ clock, committer, onError }, () => {
    runs.push(clock.elapsedMs() / 1000)
    return work()
  })
  const pass = async (seconds: number): Promise<void> => {
    await turn()
    for (let second = 0; second < seconds; second++) {
      clock.advance(1000)
      await turn()
    }
  }
  return { job, committer, errors, runs, pass }
}

it('calls during a run cause one more run after it', async () => {
  let end!: () => void
  const { job, runs, pass } = setUp(() => new Promise<void>((resolve) => (end = resolve)))
  for (let call = 0; call < 3; call++) job.begin()
  await pass(1)
  end()
  await pass(1)
  end()
  await pass(1)
  expect(runs).toEqual([0, 1])
})

it('a planned run keeps its time', async () => {
  const { job, runs, pass } = setUp(async () => undefined)
  job.beginIn(2000)
  job.beginIn(1000)
  await pass(5)
  expect(runs).toEqual([2])
})

it('a postponed run waits for the whole delay again', async () => {
  const { job, runs, pass } = setUp(async () => undefined)
  job.postpone(2000)
  await pass(1)
  job.postpone(2000)
  await pass(5)
  expect(runs).toEqual([3])
})

it('close waits for the run in progress, and no other begins', async () => {
  let end!: () => void
  const { job, runs, pass } = setUp(() => new Promise<void>((resolve) => (end = resolve)))
  job.begin()
  job.beginIn(1000)
  const closed = job.close().then(() => 'closed')
  job.begin()
  expect(await Promise.race([closed, pass(2)])).toBeUndefined()
  end()
  await closed
  expect(runs).toEqual([0])
})

it.for(['fails', 'cannot finish'])('work that %s runs again after growing pauses', async (how) => {
  const { job, runs, errors, pass } = setUp(async () => {
    if (how === 'fails') throw unreadable
    return false
  })
  job.begin()
  await pass(190)
  expect(runs).toEqual([0, 2, 6, 14, 30, 62, 122, 182])
  expect(errors).toEqual(how === 'fails' ? [unreadable] : [])
})

it('a job reports a failure again only after another failure or a success', async () => {
  const outcomes = [unreadable, false, unreadable, new TypeError('a defect'), unreadable, true]
  const { job, errors, pass } = setUp(async () => {
    const outcome = outcomes.shift() ?? unreadable
    if (outcome instanceof Error) throw outcome
    return outcome
  })
  job.begin()
  await pass(70)
  job.begin()
  await pass(10)
  const codes = errors.map(({ code }) => code.slice('GOETHE_'.length))
  expect(codes).toEqual(['READ_FAILED', 'INTERNAL', 'READ_FAILED', 'READ_FAILED'])
})

it.for(['closed store', 'failed committer'])('a job gives up silently on a %s', async (kind) => {
  const error = kind === 'closed store' ? new GoetheError('GOETHE_CLOSED', 'Closed') : unreadable
  const { job, committer, runs, errors, pass } = setUp(() => Promise.reject(error))
  if (kind === 'failed committer') committer.failure = error
  job.begin()
  await pass(10)
  expect([runs, errors]).toEqual([[0], []])
})

it.for(['compaction', 'merge'])('the log reports a failed %s once, and goes on', async (kind) => {
  const clock = manualClock()
  const database = new MemoryLevel()
  let attempts = 0
  const fail = (): never => {
    attempts++
    throw new Error('EIO')
  }
  if (kind === 'compaction') Object.assign(database, { approximateSize: fail, compactRange: fail })
  await using log = await EventLog.open(database, { clock })
  const errors: GoetheError[] = []
  log.on('error', (error) => errors.push(error))
  await log.append('a', 'first')
  // Retention reads the topics only once.
  await log.enforceRetention()
  if (kind === 'merge') Object.assign(database, { iterator: fail })
  clock.advance(leftoversDelayMs)
  await expect.poll(() => errors).toMatchObject([{ code: 'GOETHE_READ_FAILED' }])
  clock.advance(jobRetryMsMax)
  await expect.poll(() => attempts).toBe(2)
  await log.append('a', 'second')
  expect(errors).toHaveLength(1)
})
