import { EventLog } from '@goethe/core'
import { expect, test } from 'vitest'
import { CopyLevel } from '../../../../core/tests-support/copy-level.js'
import { tempFolder } from '../../../tests-support/temp-folder.js'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

const path = '/v1/stream/orders'
const text = { 'content-type': 'text/plain' }
const closing = { 'stream-closed': 'true' }

const producer = (epoch: number, seq: number) => ({
  ...text,
  'producer-id': 'shop',
  'producer-epoch': String(epoch),
  'producer-seq': String(seq),
})

/** Makes a stream that uses all that the protocol has. */
async function fill({ send }: TestServer): Promise<void> {
  await send('PUT', path, 'a', { ...text, 'stream-ttl': '3600' })
  await send('POST', path, 'b', { ...producer(3, 0), 'stream-seq': 'm' })
  await send('PUT', '/v1/stream/fork', 'c', { 'stream-forked-from': path })
  await send('PUT', '/v1/stream/ended', 'd', { ...text, ...closing })
}

/** Asks the streams for what a server must remember. */
async function ask({ get, send }: TestServer) {
  const source = await get(path)
  const fork = await get('/v1/stream/fork')
  const statuses: number[] = []
  for (const [method, body, headers] of [
    ['POST', 'b', producer(3, 0)],
    ['POST', 'b', producer(2, 0)],
    ['POST', 'b', { ...text, 'stream-seq': 'l' }],
    ['DELETE', undefined, {}],
    ['GET', undefined, {}],
  ] as const) {
    statuses.push((await send(method, path, body, headers)).status)
  }
  return {
    type: source.headers.get('content-type'),
    texts: [source.text, fork.text],
    ttl: (await send('HEAD', '/v1/stream/fork')).headers.get('stream-ttl'),
    isClosed: (await get('/v1/stream/ended')).headers.get('stream-closed'),
    statuses,
  }
}

const answers = {
  type: 'text/plain',
  texts: ['ab', 'abc'],
  ttl: '3600',
  isClosed: 'true',
  // A repeated request, an old epoch, a lower Stream-Seq, a deletion, and a read after it.
  statuses: [204, 403, 409, 204, 410],
}

test('a server that starts again knows everything about its streams', async () => {
  await using folder = await tempFolder()
  const flags = { data: folder.path }
  {
    await using server = await startTestServer({ flags })
    await fill(server)
  }
  await using server = await startTestServer({ flags })
  expect(await ask(server)).toEqual(answers)
})

test('an export has everything about the streams of a log', async () => {
  await using server = await startTestServer()
  await fill(server)
  const chunks: Uint8Array[] = []
  await server.server.log.exportTo((chunk) => chunks.push(chunk.slice()))
  const log = await EventLog.open(new CopyLevel())
  await log.importFrom(
    (async function* () {
      yield* chunks
    })(),
  )
  await using restored = await startTestServer({ openLog: () => Promise.resolve(log) })
  expect(await ask(restored)).toEqual(answers)
})
