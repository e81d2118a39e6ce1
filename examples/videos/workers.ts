// Each step handles the event of the step before it, and appends its own.
import { type ConsumerApi, PermanentError } from 'goethe/core'
import { type Video, type VideoLog, topicOf, topics } from './events.js'
import type { Services } from './services.js'
import { type VideoEvent, advance, fail, load } from './video.js'

interface Worker {
  readonly consumer: Pick<ConsumerApi, 'close' | 'idle'>
  readonly running: Promise<void>
}

/** What the captioning API allows. It holds for both plans and all processes together. */
export const limit = { name: 'captions', concurrency: 2, count: 10, perMs: 60_000 }
export const handlerTimeoutMs = 30_000
const retries = { maxAttempts: 3, deadLetter: 'videos-failed', delayFirstRetry: true }

export function startWorkers(log: VideoLog, services: Services): Worker[] {
  return [
    startStudio(log, services),
    startCaptioner(log, services, 'paid'),
    startCaptioner(log, services, 'free'),
    startFailures(log),
  ]
}

const studioSteps = {
  Uploaded: { call: 'transcode', result: 'Transcoded' },
  Captioned: { call: 'publish', result: 'Published' },
  Failed: { call: 'remove', result: 'Removed' },
} as const

/** One ordered consumer makes and removes the files, so the compensation waits for the step that it undoes. */
function startStudio(log: VideoLog, services: Services): Worker {
  const consumer = log.consumer(topics, 'studio', {
    match: { types: ['Uploaded', 'Captioned', 'Failed'] },
    orderBy: 'video',
    // Long jobs should not wait in a busy process while another one is free.
    maxInFlight: 4,
    ...retries,
  })
  const running = consumer.run(
    async (event, { signal }) => {
      if (await isOutdated(log, event)) return
      const { call, result } = studioSteps[event.type]
      await services[call](event.data.id, signal)
      await advance(log, event.data, event.type, result)
    },
    { concurrency: 4, handlerTimeoutMs },
  )
  return { consumer, running }
}

function startCaptioner(log: VideoLog, services: Services, plan: Video['plan']): Worker {
  const consumer = log.consumer(topicOf(plan), 'captioner', {
    match: { types: ['Transcoded'] },
    limit,
    priority: plan === 'paid' ? 1 : 0,
    ...retries,
  })
  const running = consumer.run(
    async (event, { signal, postpone }) => {
      if (await isOutdated(log, event)) return
      const { ok, status, headers, body } = await services.caption(event.data.id, signal)
      await body?.cancel()
      if (ok) return advance(log, event.data, event.type, 'Captioned')
      // A busy API is not a failure, so the wait uses no attempt.
      if (status === 429)
        return postpone({ delayMs: 1000 * (Number(headers.get('retry-after')) || 30) })
      const message = `The captioning API answered ${status}`
      throw status >= 500 ? new Error(message) : new PermanentError(message)
    },
    { concurrency: limit.concurrency, handlerTimeoutMs },
  )
  return { consumer, running }
}

/** The dead letter of a step fails its video. That of a removal stays until an operator retries it. */
function startFailures(log: VideoLog): Worker {
  const consumer = log.consumer(retries.deadLetter, 'failures', {
    match: { types: ['Uploaded', 'Transcoded', 'Captioned'] },
  })
  const running = consumer.run(({ type, data, metadata }) =>
    fail(log, data, type, metadata?.deadLetter?.error ?? 'Its worker has ended'),
  )
  return { consumer, running }
}

/** An event can come twice, or after its video has failed. */
async function isOutdated(log: VideoLog, { type, data }: VideoEvent): Promise<boolean> {
  return (await load(log, data.id)).status !== type
}
