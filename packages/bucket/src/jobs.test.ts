import { GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { Jobs } from './jobs.js'

test.for([
  ['GOETHE_UNAVAILABLE', 30_000],
  ['GOETHE_UNAUTHENTICATED', 30_000],
  ['GOETHE_FORBIDDEN', 30_000],
  ['GOETHE_CORRUPT', 3_600_000],
] as const)('hourly work that fails with %s runs again after %d ms', async ([code, retryMs]) => {
  const clock = manualClock()
  const jobs = new Jobs(clock)
  const errorAfter = async (ms: number): Promise<string | undefined> => {
    clock.advance(ms)
    await new Promise(setImmediate)
    return jobs.error?.code
  }
  let runs = 0
  jobs.repeat('sweep', 3_600_000, async () => {
    if (++runs === 1) throw new GoetheError(code, 'no')
  })
  expect(await errorAfter(3_600_000)).toBe(code)
  expect(await errorAfter(retryMs - 1)).toBe(code)
  expect(await errorAfter(1)).toBeUndefined()
})

test('the end of an outage ends the backoff', async () => {
  const clock = manualClock()
  const jobs = new Jobs(clock)
  let runs = 0
  jobs.repeat('ship', 1000, async () => {
    if (++runs === 1) throw new GoetheError('GOETHE_UNAVAILABLE', 'no')
  })
  clock.advance(1000)
  await new Promise(setImmediate)
  jobs.retryNow()
  clock.advance(0)
  expect(runs).toBe(2)
  clock.advance(2000)
  expect(runs).toBe(2)
})

test('an unknown error of a job does not tell listeners that appends have ended', async () => {
  const jobs = new Jobs(manualClock())
  const codes: string[] = []
  jobs.onError = ({ code }) => codes.push(code)
  await expect(jobs.run('upload', () => Promise.reject(new Error('EMFILE')))).rejects.toThrow(
    'EMFILE',
  )
  expect(codes).toEqual(['GOETHE_INTERNAL'])
})
