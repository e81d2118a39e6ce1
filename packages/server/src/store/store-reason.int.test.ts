import { EventLog } from '@goethe/core'
import { type Method, create, eventLogMethods, messages as m, withoutPaths } from '@goethe/protocol'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { FaultyLevel } from '../../../core/tests-support/faulty-level.js'
import { grpcCaller } from '../../tests-support/grpc-caller.js'
import { type LimitedServer, startLimitedServer } from '../../tests-support/limited-server.js'
import { type TempFolder, tempFolder } from '../../tests-support/temp-folder.js'
import type { Answer } from '../../tests-support/test-server.js'

const cause = 'Corruption: bad block of secret in /srv/goethe/000005.ldb'
const reason =
  'The store is damaged, so the log is read-only; `goethe repair` copies what is intact ' +
  'into a new directory'
const getStatus = eventLogMethods.status as unknown as Method<never, never>

let folder: TempFolder
let limited: LimitedServer
let failed: Answer

beforeAll(async () => {
  folder = await tempFolder()
  let level!: FaultyLevel
  limited = await startLimitedServer({
    openLog: () => EventLog.open((level = new FaultyLevel(new ClassicLevel(folder.path)))),
  })
  level.faults.write = () => Promise.reject(new Error(cause))
  const headers = bearer(limited.rootToken)
  failed = await limited.server.send('POST', '/v1/topics/orders/events', 'x', headers)
})
afterAll(async () => {
  await limited.server[Symbol.asyncDispose]()
  await folder[Symbol.asyncDispose]()
})

function bearer(token: string): Record<string, string> {
  return { authorization: `Bearer ${token}` }
}

async function grpcReason(token: string): Promise<string> {
  const caller = grpcCaller(limited.server.server.addresses.grpc.port, { token })
  const { messages } = await caller.ask(getStatus, create(m.StatusRequestSchema))
  caller.close()
  return (messages[0] as m.StatusResponse).reason
}

test("the server's log has the message of the store", () => {
  expect(JSON.stringify(limited.server.lines)).toContain(cause)
})

test('the caller whose write failed does not get the message of the store', () => {
  expect(failed.json).toMatchObject({
    code: 'GOETHE_WRITE_FAILED',
    message: expect.stringMatching(/^The store could not write a commit\. Its events are not/),
  })
})

test.each([
  ["The record in '/srv/a b/record' is gone", 'The record in [path hidden] is gone'],
  ['ENOENT, open /srv/goethe/record', 'ENOENT, open [path hidden]'],
  ['C:\\goethe\\record is gone', '[path hidden] is gone'],
  ['http://etcd.test:2379/v3/kv/range', 'http://etcd.test:2379/v3/kv/range'],
  ['and/or 1/2', 'and/or 1/2'],
])('a public reason names no files: %s', (reason, shown) => {
  expect(withoutPaths(reason)).toBe(shown)
})

test('administrators get the cause, on both ports', async () => {
  const headers = bearer(limited.rootToken)
  const whole = `${reason} (${cause})`
  expect((await limited.server.get('/readyz', headers)).json['reasons']).toEqual([whole])
  const { json } = await limited.server.get('/v1/status', headers)
  expect(json['store']).toEqual({ type: 'read-only', reason: whole })
  expect(await grpcReason(limited.rootToken)).toBe(whole)
})

test('other callers learn only the consequences', async () => {
  const headers = bearer(limited.token)
  expect((await limited.server.get('/readyz', headers)).json['reasons']).toEqual([reason])
  const { json } = await limited.server.get('/v1/status', headers)
  expect(json['store']).toEqual({ type: 'read-only', reason })
  expect(await grpcReason(limited.token)).toBe(reason)
  const refused = await limited.server.send('POST', '/v1/topics/orders-1/events', 'x', headers)
  expect(refused.json).toMatchObject({ code: 'GOETHE_READ_ONLY', message: reason })
})

test('a probe without credentials does not count as a failed attempt', async () => {
  await using server = (await startLimitedServer({ flags: { limitsFailedAttemptsPerMinute: 1 } }))
    .server
  for (let count = 0; count < 3; count++) expect((await server.get('/readyz')).status).toBe(200)
  expect((await server.get('/v1/status')).json['code']).toBe('GOETHE_UNAUTHENTICATED')
  expect((await server.get('/v1/status')).json['code']).toBe('GOETHE_LIMIT')
})

test('unknown callers learn whether the server accepts requests, whatever they present', async () => {
  for (const headers of [{}, bearer('wrong')]) {
    expect(await limited.server.get('/readyz', headers)).toMatchObject({
      status: 200,
      json: { ready: true, store: 'read-only', reasons: [reason] },
    })
  }
})

test.for([
  String.raw`c:\Program Files (x86)\Goethe\CURRENT`,
  String.raw`\\host\share\goethe\CURRENT`,
  String.raw`'\\?\C:\My Data\CURRENT'`,
])('the Windows path %s is hidden', (path) => {
  expect(withoutPaths(`${path} is missing`)).toBe('[path hidden] is missing')
})
