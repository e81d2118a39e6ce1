import http from 'node:http'
import { Socket } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { manualClock } from '@goethe/core/testing'
import { expect, onTestFinished, test, vi } from 'vitest'
import { loopbackServer } from '../../tests-support/loopback-server.js'
import { ConnectGaps, connectingMsMax, gapMs } from './connect-gaps.js'
import { type Answer, S3Connections } from './s3-connections.js'

test('the connects of all buckets leave a common gap, and their requests go on after it', async () => {
  const clock = manualClock()
  const gaps = new ConnectGaps(clock)
  const { endpoint, requests } = await loopbackServer((_, response) => response.end())
  const stalled = [1, 2].map(() => Object.assign(new Socket(), { connecting: true }))
  const connect = vi.spyOn(
    http.Agent.prototype as { createConnection(): Socket } & http.Agent,
    'createConnection',
  )
  onTestFinished(() => connect.mockRestore())
  for (const socket of stalled) connect.mockReturnValueOnce(socket)
  const sent: Promise<Answer>[] = []
  for (const delayMs of [connectingMsMax - 1, 1, 0]) {
    const connections = new S3Connections(clock, gaps)
    onTestFinished(() => connections.close())
    const request = { method: 'PUT', path: '/', headers: {}, body: Buffer.from('Faust') }
    sent.push(connections.send(new URL(endpoint), request))
    await nextTurn()
    clock.advance(delayMs)
  }
  expect(stalled.map(({ destroyed }) => destroyed)).toEqual([true, true])
  expect(connect).toHaveBeenCalledTimes(2)
  clock.advance(gapMs)
  expect((await Promise.all(sent)).map(({ status }) => status)).toEqual([200, 200, 200])
  expect(requests).toHaveLength(3)
})

test('connects that end in time cause no gap', () => {
  const clock = manualClock()
  const gaps = new ConnectGaps(clock)
  gaps.add(() => undefined)()
  clock.advance(connectingMsMax)
  expect(gaps.gap).toBeUndefined()
})
