import { GoetheError } from '@goethe/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const error = new GoetheError('GOETHE_UNAVAILABLE', 'cut off')
const bucketWith = (code: string): object => ({
  bucket: () => ({ status: () => ({ acknowledges: true, error: { code } }) }),
})

describe.each(['gRPC', 'HTTP'])('a worker over %s', (way) => {
  it.each<[string, object]>([
    ['cluster', { cluster: { majorityClock: (clock: unknown) => clock }, refusal: () => error }],
    ['bucket', bucketWith('GOETHE_UNAVAILABLE')],
    ['right to the bucket', bucketWith('GOETHE_FORBIDDEN')],
  ])('leaves a server that has lost its %s', async (_, trouble) => {
    const serve = async (text: string, context?: object) => {
      const log = await memoryLog()
      await log.append('jobs', text)
      if (context !== undefined) vi.spyOn(log, 'confirm').mockRejectedValue(error)
      const options = { context, flags: { bucket: 'file:///jobs' } }
      const server = await (way === 'gRPC' ? TestServer : WebServer).start(log, options)
      onTestFinished(() => server.stop(0).then(() => log.close()))
      return 'url' in server ? server.url : server.address
    }
    const addresses = [await serve('old', trouble), await serve('successor')]
    await using client = (way === 'gRPC' ? connect : connectWeb)(addresses)
    const { value } = await client.consumer('jobs', 'worker')[Symbol.asyncIterator]().next()
    expect(value.event.text()).toBe('successor')
  })
})

it.each([
  ["a cut-off server does not call its successor's deliveries expired", true, 503],
  ['a failure of upkeep alone refuses no request of a worker', false, 200],
])('%s', async (_, isCutOff, status) => {
  for (const path of ['deliveries/ack', 'topics/jobs/consumers/worker/take']) {
    const log = await memoryLog()
    await log.append('jobs', 'job')
    if (isCutOff) vi.spyOn(log, 'confirm').mockRejectedValue(error)
    const options = { context: bucketWith('GOETHE_FORBIDDEN'), flags: { bucket: 'file:///jobs' } }
    const server = await WebServer.start(log, options)
    onTestFinished(() => server.stop(0).then(() => log.close()))
    const answer = await fetch(`${server.url}/v1/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ tokens: [`${crypto.randomUUID()}.1`] }),
    })
    expect([path, answer.status]).toEqual([path, status])
  }
})
