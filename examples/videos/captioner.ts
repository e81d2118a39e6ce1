// Captions are jobs of a consumer, because only they have a rate limit and priorities.
import { PermanentError } from 'goethe/core'
import { type Video, type VideoLog, queueOf } from './events.ts'
import type { Services } from './services.ts'
import { type VideoFlows, callTimeoutMs } from './video.ts'

/** What the captioning API allows. It holds for both plans and all processes together. */
export const limit = { name: 'captions', concurrency: 2, count: 10, perMs: 60_000 }

export function startCaptioner(
  log: VideoLog,
  flows: VideoFlows,
  services: Services,
  plan: Video['plan'],
) {
  const consumer = log.consumer(queueOf(plan), 'captioner', {
    limit,
    priority: plan === 'paid' ? 1 : 0,
    maxAttempts: 50,
    delayFirstRetry: true,
    deadLetter: 'captions-failed',
  })
  const running = consumer.run(
    async ({ data: video }, { signal, postpone }) => {
      // The video may have missed its deadline in the queue.
      if ((await flows.describe(video.id)).endedAt) return
      const { ok, status, headers, body } = await services.caption(video.id, signal)
      await body?.cancel()
      if (ok) return void (await log.append('captions', { type: 'Captioned', data: video }))
      // A busy API is not a failure, so the wait uses no attempt.
      if (status === 429)
        return postpone({ delayMs: 1000 * (Number(headers.get('retry-after')) || 30) })
      const message = `The captioning API answered ${status}`
      throw status >= 500 ? new Error(message) : new PermanentError(message)
    },
    { concurrency: limit.concurrency, handlerTimeoutMs: callTimeoutMs },
  )
  return { consumer, running }
}
