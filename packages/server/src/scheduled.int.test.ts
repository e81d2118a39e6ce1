import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { until } from '../../core/tests-support/faulty-level.js'
import { startTestServer } from '../tests-support/test-server.js'

const path = '/v1/topics/a/scheduled'

test('due events wait while the disk is nearly full, and can be removed meanwhile', async () => {
  const clock = manualClock(new Date())
  let freeBytes = 2 ** 40
  const space = () => Promise.resolve({ freeBytes, totalBytes: 2 ** 40 })
  await using server = await startTestServer({ clock, space })
  const { log } = server.server
  const look = async (free: number, state: string): Promise<void> => {
    freeBytes = free
    clock.advance(5000)
    await until(() => server.server.storeState.type === state)
  }
  const schedule = (key: string) =>
    server.send('PUT', `${path}/${key}`, { event: { payload: key }, delayMs: 10_000 })
  for (const key of ['kept', 'removed']) await schedule(key)
  await look(1, 'read-only')
  clock.advance(7000)
  expect(await schedule('refused')).toMatchObject({ json: { code: 'GOETHE_READ_ONLY' } })
  expect(await server.send('DELETE', `${path}/removed`)).toMatchObject({ status: 200 })
  expect(await log.topics()).toEqual([])
  expect((await server.get('/metrics')).text).toContain('goethe_log_scheduled_overdue_seconds 2\n')
  await look(2 ** 40, 'open')
  clock.advance(1000)
  for await (const event of log.read('a', { follow: true, limit: 1 }))
    expect(event.text()).toBe('kept')
  expect(await log.scheduled('*')).toEqual([])
})

test('HTTP keeps the digits of a scheduled payload, and refuses wrong requests', async () => {
  await using server = await startTestServer({ flags: { holdScheduled: true } })
  const json = { 'content-type': 'application/json' }
  const payload = '{"events":[12345678901234567890],"event":1.0}'
  await server.send(
    'PUT',
    `${path}/k`,
    `{"at":"2000-01-01","event":{"payloadJson":${payload}}}`,
    json,
  )
  expect((await server.get('/v1/scheduled?payload=json')).text).toContain(
    `"payloadJson":${payload}`,
  )
  const event = { payload: 'x' }
  for (const body of [undefined, {}, { event }, { event: 1, delayMs: 1 }, { event, at: 'soon' }]) {
    expect(await server.send('PUT', `${path}/k`, body)).toMatchObject({ status: 400 })
  }
  const own = { topic: '.stream/a', key: 'k', event, delayMs: 0 }
  const entries = [{ topic: 'a', events: [], schedule: [own], keepRecords: true }]
  expect(await server.send('POST', '/v1/append-all', { entries })).toMatchObject({ status: 403 })
  const direct = await server.send('PUT', '/v1/topics/.stream%2Fa/scheduled/k', {
    event,
    delayMs: 0,
  })
  expect(direct).toMatchObject({ status: 403 })
})
