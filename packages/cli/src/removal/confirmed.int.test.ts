/** The log changes while a command asks for confirmation. */
import { connect } from '@goethe/client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../server/tests-support/test-server.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

let server: TestServer
let address: string
let log: ReturnType<typeof connect>

beforeAll(async () => {
  server = await startTestServer()
  address = `127.0.0.1:${server.server.addresses.grpc!.port}`
  log = connect(address)
})
afterAll(async () => {
  await log.close()
  await server[Symbol.asyncDispose]()
})

const goethe = (line: string, beforeYes: () => Promise<unknown>) =>
  runGoethe([...line.split(' '), '--server', address], { terminal: true, beforeYes })
const textsOf = async (topic: string) => (await log.read(topic).toArray()).map((one) => one.text())

test('a trim keeps the events that have arrived meanwhile', async () => {
  await log.append('arrivals', ['a', 'b'])
  const { code } = await goethe('trim arrivals --before end', () => log.append('arrivals', 'new'))
  expect([code, await textsOf('arrivals')]).toEqual([0, ['new']])
})

test.for([
  ['by-end', 'trim by-end --before end'],
  ['by-time', 'trim by-time --before -1h'],
  ['expired', 'expire expired* --age 1ms --delete-empty'],
] as const)('%s keeps the events whose hold has ended meanwhile', async ([topic, line]) => {
  const time = new Date(Date.now() - 7_200_000)
  await log.append(
    topic,
    ['a', 'b', 'c'].map((payload) => ({ payload, time })),
  )
  await log.cursor(topic, 'audit', { hold: true }).seek(2)
  const { code } = await goethe(line, () => log.cursor(topic, 'audit').delete())
  expect([code, await textsOf(topic)]).toEqual([0, ['b', 'c']])
})

test('a trim by time stops if it could not remove the confirmed dead letters', async () => {
  const append = () =>
    log.append('jobs', { payload: 'bad', time: new Date(Date.now() - 7_200_000) })
  await append()
  for await (const { nack } of log.consumer('jobs', 'w', { hold: false })) {
    await nack({ permanent: true })
    break
  }
  await log.cursor('jobs', 'w').delete()
  const line = `trim jobs --before ${new Date().toISOString()}`
  const { code, stderr } = await goethe(line, append)
  expect(stderr).toMatch(/1 event of jobs and 1 dead letter.*Nothing was removed/s)
  expect([code, await textsOf('jobs')]).toEqual([1, ['bad', 'bad']])
  expect((await goethe(line, async () => undefined)).code).toBe(0)
  expect((await textsOf('jobs/dead-letters')).join()).not.toContain('bad')
})

test('an expiry leaves a topic that was created meanwhile', async () => {
  await log.append('session-1', 'old')
  await log.cursor('session-1', 'audit').seek('end')
  await goethe('expire session-* --age 1ms --delete-empty', async () => {
    await log.append('session-2', 'new')
    await log.cursor('session-2', 'audit').seek('end')
  })
  expect(await log.topics({ prefix: 'session-' })).toEqual(['session-2'])
})

test.for([
  ['deleted', 'delete deleted'],
  ['redacted', 'redact redacted --tag a --reason test'],
] as const)('nothing is %s if more events have arrived meanwhile', async ([topic, line]) => {
  const append = () => log.append(topic, { payload: 'kept', tags: ['a'] })
  await append()
  expect((await goethe(line, append)).code).not.toBe(0)
  expect(await textsOf(topic)).toEqual(['kept', 'kept'])
  expect((await goethe(line, async () => undefined)).code).toBe(0)
})
