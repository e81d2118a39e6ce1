// The way of a video, as one function. The log stores each outcome, so it survives crashes.
import { type Run, type Step, workflows } from 'goethe/workflows'
import { type Video, type VideoLog, queueOf, tagsOf } from './events.ts'
import type { Services } from './services.ts'

export const callTimeoutMs = 30_000
export const captionsTimeoutMs = 3_600_000

export function videoFlows(log: VideoLog, services: Services) {
  async function produce(run: Run<VideoLog>, video: Video) {
    const call = (name: 'transcode' | 'publish' | 'remove', shielded = false) =>
      run.step(name, ({ signal }) => inTime(signal, (own) => services[name](video.id, own)), {
        shielded,
        maxAttempts: 13,
      })
    try {
      await call('transcode')
      await run.append('queue', queueOf(video.plan), { type: 'Transcoded', data: video })
      const answer = await run.waitFor(
        'captions',
        { tags: tagsOf(video) },
        { timeoutMs: captionsTimeoutMs },
      )
      if (answer === null) throw new Error('It got no captions within an hour')
      if (answer.type !== 'Captioned')
        throw new Error(answer.metadata?.deadLetter?.error ?? 'Its captioner has crashed')
      await call('publish')
      return { status: 'Published' }
    } catch (error) {
      await call('remove', true)
      return { status: 'Removed', reason: (error as Error).message }
    }
  }
  // The runs are the only record of the videos, so they stay.
  return workflows(log, { produce }, { watch: ['captions', 'captions-failed'], keepMs: Infinity })
}

export type VideoFlows = ReturnType<typeof videoFlows>

async function inTime(
  signal: Step['signal'],
  call: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const timeout = AbortSignal.timeout(callTimeoutMs)
  await call(AbortSignal.any([signal, timeout])).catch((error: unknown) => {
    throw timeout.aborted ? timeout.reason : error
  })
}
