import { expect, it } from 'vitest'
import { LogEvent } from '../../../../contract/api/log-event.js'
import { waitingPayloadBytesMax, waitingEventsMax } from '../tuning.js'
import { type Job, newJob } from '../job.js'
import { KeptEvents } from './kept-events.js'

function wait(kept: KeptEvents, sequence: number, payload: Uint8Array): Job {
  const event = new LogEvent(BigInt(sequence), sequence, 'a', payload, undefined)
  const job = newJob(event)
  kept.keep(job, event)
  kept.dropIfFull(job)
  return job
}

it.each([
  ['many', 0, waitingEventsMax],
  ['large', waitingPayloadBytesMax / 64, 64],
])('keeps only some of %s events in memory', (_, bytes, count) => {
  const [kept, payload] = [new KeptEvents(), new Uint8Array(bytes)]
  const jobs = Array.from({ length: count + 3 }, (_, index) => wait(kept, index + 1, payload))
  expect(jobs.filter(({ event }) => event !== undefined).length).toBe(count)
  expect(jobs.filter(({ task }) => task instanceof LogEvent).length).toBe(count)
  kept.release(jobs[0]!)
  expect(wait(kept, count + 4, payload).event).toBeDefined()
})
