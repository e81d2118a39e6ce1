import type { FastifyInstance } from 'fastify'
import { EventLog, PermanentError } from 'goethe/core'
import { type ManualClock, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { type Mocked, beforeEach, expect, test, vi } from 'vitest'
import { createApi } from './api.js'
import { topics, withEvents } from './events.js'
import type { Services } from './services.js'
import { deadlineMs } from './video.js'
import { handlerTimeoutMs, limit, startWorkers } from './workers.js'

let clock: ManualClock
let log: EventLog
let api: FastifyInstance
let services: Mocked<Services>
let workers: ReturnType<typeof startWorkers>

beforeEach(async () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  api = createApi(withEvents(log))
  services = {
    transcode: vi.fn<Services['transcode']>(),
    caption: vi.fn<Services['caption']>(),
    publish: vi.fn<Services['publish']>(),
    remove: vi.fn<Services['remove']>(),
  }
  services.caption.mockResolvedValue(answer(204))
  // Two sets of workers stand for two processes.
  workers = [1, 2].flatMap(() => startWorkers(withEvents(log), services))
  return async () => {
    await Promise.all(workers.flatMap(({ consumer, running }) => [consumer.close(), running]))
    await log.close()
    printed.mockRestore()
  }
})

test('a video passes each step once, even if its upload is repeated', async () => {
  await Promise.all([upload('a', 'paid'), upload('a', 'paid'), upload('a', 'free')])
  await idle()
  clock.advance(deadlineMs)
  await idle()
  const events = await log.read(topics).toArray()
  expect(events.map(({ type }) => type)).toEqual([
    'Uploaded',
    'Transcoded',
    'Captioned',
    'Published',
  ])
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
  await workers[0]!.consumer.idle()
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
  const signal = await new Promise<AbortSignal>((started) => {
    services.transcode.mockImplementationOnce((_id, given) => new Promise(() => started(given)))
    void upload('a')
  })
  for (let ms = 0; ms < 2 * handlerTimeoutMs && !signal.aborted; ms += 1000) clock.advance(1000)
  expect(signal.aborted).toBe(true)
  await idle()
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
  await workers[0]!.consumer.idle()
  clock.advance(deadlineMs)
  await log.appendDue()
  await log.resumeConsumer('videos-free', 'captioner')
  await idle()
  expect(await stateOf('a')).toEqual({
    status: 'Removed',
    reason: 'It was not published within an hour',
  })
  expect(services.caption).not.toHaveBeenCalled()
})

test('a removal that fails waits as a dead letter until it is retried', async () => {
  services.publish.mockRejectedValueOnce(new PermanentError('Refused'))
  services.remove.mockRejectedValueOnce(new PermanentError('Locked'))
  await upload('a')
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Failed', reason: 'PermanentError: Refused' })
  await log.replayDeadLetters('videos-failed')
  await idle()
  expect(await stateOf('a')).toEqual({ status: 'Removed', reason: 'PermanentError: Refused' })
  expect(services.publish).toHaveBeenCalledOnce()
})

/** One consumer makes work for the next, so this waits until a whole round appends nothing. */
async function idle(): Promise<void> {
  const { lastId } = log.status()
  for (const { consumer } of workers) await consumer.idle()
  if (log.status().lastId !== lastId) await idle()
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
