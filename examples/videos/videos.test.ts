import { once } from 'node:events'
import type { FastifyInstance } from 'fastify'
import { EventLog, PermanentError } from 'goethe/core'
import { type ManualClock, allIdle, manualClock } from 'goethe/testing'
import type { Worker } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'
import { type Mocked, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { createApi } from './api.ts'
import { limit, startCaptioner } from './captioner.ts'
import { withEvents } from './events.ts'
import type { Services } from './services.ts'
import { type VideoFlows, captionsTimeoutMs, videoFlows } from './video.ts'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

let clock: ManualClock
let log: EventLog
let flows: VideoFlows
let api: FastifyInstance
let services: Mocked<Services>
let worker: Worker
let captioners: ReturnType<typeof startCaptioner>[]

beforeEach(async () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  services = {
    transcode: vi.fn<Services['transcode']>().mockResolvedValue(),
    caption: vi.fn<Services['caption']>().mockResolvedValue(answer(204)),
    publish: vi.fn<Services['publish']>().mockResolvedValue(),
    remove: vi.fn<Services['remove']>().mockResolvedValue(),
  }
  flows = videoFlows(withEvents(log), services)
  api = createApi(flows)
  worker = await flows.work()
  // Two captioners for each plan stand for two processes.
  const plans = ['paid', 'free', 'paid', 'free'] as const
  captioners = plans.map((plan) => startCaptioner(withEvents(log), flows, services, plan))
  return async () => {
    await worker.close()
    await Promise.all(captioners.flatMap(({ consumer, running }) => [consumer.close(), running]))
    await log.close()
    printed.mockRestore()
  }
})

test('a video passes each step once, even if its upload is repeated', async () => {
  await Promise.all([upload('a', 'paid'), upload('a', 'paid'), upload('a', 'free')])
  await idle()
  clock.advance(captionsTimeoutMs)
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Published' })
  expect(Object.values(services).map(({ mock }) => mock.calls.length)).toEqual([1, 1, 1, 0])
})

test('wrong requests are refused', async () => {
  expect(await upload('a', 'gold')).toBe(400)
  expect(await stateOf('a')).toEqual({ message: 'There is no video a' })
})

test('all workers keep the rate of the API together, and paid videos go first', async () => {
  for (let video = 0; video < limit.count; video++) await upload(`early-${video}`)
  await idle()
  for (const id of ['a', 'b', 'c']) await upload(id, 'free')
  for (const id of ['x', 'y', 'z']) await upload(id, 'paid')
  await worker.idle()
  expect(await stateOf('x')).toEqual({ status: 'Processing' })
  expect(services.caption).toHaveBeenCalledTimes(limit.count)
  clock.advance(2 * limit.perMs)
  await idle()
  const ids = services.caption.mock.calls.slice(limit.count).map(([id]) => id)
  expect(ids.join('')).toMatch(/^[xyz]{3}[abc]{3}$/)
})

test('a busy API uses no attempts', async () => {
  services.caption.mockResolvedValue(answer(429))
  await upload('a')
  for (let calls = 1; calls <= 5; calls++) {
    await idle()
    expect(services.caption).toHaveBeenCalledTimes(calls)
    clock.advance(30_000)
  }
  services.caption.mockResolvedValue(answer(204))
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Published' })
})

test('a step that hangs is aborted and tried again', async () => {
  const timeout = new AbortController()
  const timer = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(timeout.signal)
  onTestFinished(() => timer.mockRestore())
  services.transcode.mockImplementationOnce(async (_id, signal) => {
    const aborted = once(signal, 'abort')
    timeout.abort(new Error('Too slow'))
    await aborted
    throw new Error('Aborted')
  })
  await upload('a')
  await idle()
  expect((await flows.describe('a')).timeline.at(-1)).toMatchObject({
    error: { message: 'Too slow' },
  })
  clock.advance(1000)
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Published' })
})

test('a step that fails for good has the files removed', async () => {
  services.caption.mockResolvedValue(answer(422))
  await upload('a')
  await idle()
  expect(await stateOf('a')).toEqual({
    status: 'Removed',
    reason: 'PermanentError: The captioning API answered 422',
  })
  expect(services.remove).toHaveBeenCalledOnce()
  expect(await log.scheduled('*')).toEqual([])
})

test('a video that misses its deadline is removed, and its later steps do nothing', async () => {
  await idle()
  await log.pauseConsumer('videos-free', 'captioner')
  await upload('a')
  await worker.idle()
  clock.advance(captionsTimeoutMs)
  await worker.idle()
  await log.resumeConsumer('videos-free', 'captioner')
  await idle()
  expect(await stateOf('a')).toEqual({
    status: 'Removed',
    reason: 'It got no captions within an hour',
  })
  expect(services.caption).not.toHaveBeenCalled()
})

test('a removal that fails fails the run until it is retried', async () => {
  services.publish.mockRejectedValueOnce(new PermanentError('Refused'))
  services.remove.mockRejectedValueOnce(new PermanentError('Locked'))
  await upload('a')
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Failed', reason: 'Locked' })
  await flows.retry('a')
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Removed', reason: 'Refused' })
  expect(services.publish).toHaveBeenCalledOnce()
})

test('a cancelled video has its files removed', async () => {
  services.caption.mockResolvedValue(answer(429))
  await upload('a')
  await idle()
  await flows.cancel('a')
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Removed', reason: 'The run was cancelled' })
})

function idle(): Promise<void> {
  const workers = [worker, ...captioners.map(({ consumer }) => consumer)]
  return allIdle(log, workers, { timeoutMs: 30_000 })
}

async function upload(id: string, plan = 'free'): Promise<number> {
  return (await api.inject({ method: 'PUT', url: `/videos/${id}`, body: { plan } })).statusCode
}

async function stateOf(id: string): Promise<unknown> {
  return (await api.inject(`/videos/${id}`)).json()
}

function answer(status: number): Response {
  return new Response(null, { status })
}
