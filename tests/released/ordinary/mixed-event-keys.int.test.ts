/** Events with their own times and keys beside the last release, which must never store them under a wrong time or twice. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { BasicLogApi } from '@goethe/core'
import { checkAppend } from '@goethe/core/internal/append'
import { silenceWarnings } from '@goethe/core/internal/warnings'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { runGoethe } from '../../../packages/cli/tests-support/run-goethe.js'
import { freePorts } from '../../../packages/core/tests-support/free-ports.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { hasReleasedEngine } from '../../../packages/postgres/tests-support/released-engine.js'
import { releasedSchemaSql } from '../../../packages/postgres/tests-support/released-schema.js'
import { useBareDatabase } from '../../../packages/postgres/tests-support/test-database.js'
import { appendToSend, eventLogMethods } from '../../../packages/protocol/src/index.js'
import { grpcCaller } from '../../../packages/server/tests-support/grpc-caller.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { Logs } from './logs.js'
import { type Goethe, loadLastRelease, today } from './versions.js'

const keyed = [{ data: 1, key: 'a' }]
const timed = [2, 1].map((day) => ({ data: day, time: `2019-05-0${day}` }))
const quiet = { grpc: { port: 0 }, http: { port: 0 }, log: { level: 'silent' } } as const
const schedule = [{ key: 'later', event: 'x', delayMs: 60_000 }]

async function expectRefusals(log: BasicLogApi): Promise<void> {
  const calls = [
    () => log.append('t', keyed),
    () => log.append('t', timed),
    () => log.append('t', timed, { idempotencyKey: 'k' }),
    () => log.append('t', keyed, { schedule }),
    () => log.appendAll(['x', timed].map((payloads) => ({ topic: 't', payloads }))),
  ]
  const refusal = { code: 'GOETHE_FORMAT', message: expect.stringContaining('upgrade it') }
  for (const call of calls) await expect(call()).rejects.toMatchObject(refusal)
  expect(await log.scheduled('t')).toEqual([])
  expect(await log.append('t', timed[0]!)).toMatchObject({ firstSequence: 1 })
}

/** Imports two rows with keys, which must fail, and then without. Returns the days of the stored events. */
async function importedDays(log: BasicLogApi, port: number): Promise<number[]> {
  const line = `import --topic rows --time-field at --server goethe://127.0.0.1:${port}`
  const input = '{"at":"2019-05-02"}\n{"at":"2019-05-01"}\n'
  const { stderr } = await runGoethe(`${line} --key-field at`.split(' '), { input })
  expect(stderr).toContain('GOETHE_FORMAT')
  await runGoethe(line.split(' '), { input })
  return (await log.read('rows').toArray()).map(({ time }) => time.getUTCDate())
}

/** Posts a batch with one CloudEvent for each day, and returns the receipt or the error. */
async function post(port: number, query: string, key: string, days: number[]): Promise<unknown> {
  const batch = days.map((day, at) => {
    const time = `2019-05-0${day}T00:00:00Z`
    return { specversion: '1.0', source: '/s', id: `${key}${at}`, type: 'T', time }
  })
  const response = await fetch(`http://127.0.0.1:${port}/v1/topics/cloud/events?${query}`, {
    method: 'POST',
    headers: { 'content-type': 'application/cloudevents-batch+json', 'idempotency-key': key },
    body: JSON.stringify(batch),
  })
  return response.json()
}

/** Starts a leader and a follower. Returns the follower's ports, and a client of the leader. */
async function startCluster(ofLeader: Goethe, ofFollower: Goethe) {
  const opened = new AsyncDisposableStack()
  onTestFinished(() => opened.disposeAsync())
  const { path } = opened.use(await tempFolder())
  await writeFile(join(path, 'secret'), 'the secret of these two')
  const ports = await freePorts(2)
  const starts = [ofLeader, ofFollower].map(async ({ readConfig, startServer }, at) => {
    const env = {
      GOETHE_DATA: join(path, `m${at}`),
      GOETHE_GRPC_PORT: '0',
      GOETHE_HTTP_PORT: '0',
      GOETHE_LOG_LEVEL: 'silent',
      GOETHE_DISK_RESERVE_BYTES: '0',
      GOETHE_CLUSTER: 'static',
      GOETHE_CLUSTER_LEADER: 'm0',
      GOETHE_CLUSTER_MEMBER: `m${at}`,
      GOETHE_CLUSTER_PEER_PORT: String(ports[at]),
      GOETHE_CLUSTER_PEERS: ports.map((port, index) => `m${index}=127.0.0.1:${port}`).join(),
      GOETHE_CLUSTER_SECRET_FILE: join(path, 'secret'),
    }
    const server = await startServer(readConfig({ flags: {}, env }))
    opened.defer(() => server.stop())
    return server.addresses
  })
  const [leading, following] = await Promise.all(starts)
  const leader = opened.use(today.connect(`goethe://127.0.0.1:${leading!.grpc.port}`))
  const follower = opened.use(today.connectWeb(`http://127.0.0.1:${following!.http.port}`))
  await follower.append('ready', { type: 'Started' })
  return { leader, follower, grpcPort: following!.grpc.port, httpPort: following!.http.port }
}

describe.skipIf(!hasLastRelease())('beside the last release', () => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  test.each(['grpc', 'http'] as const)('its server refuses such events over %s', async (way) => {
    await using logs = new Logs({ ...today, EventLog: release.EventLog, serve: release.serve }, way)
    const log = await logs.open()
    await expectRefusals(log)
    expect(await log.describe('t')).toMatchObject({ count: 1 })
  })

  test('its server still takes an import', async () => {
    await using log = await release.EventLog.open(new MemoryLevel())
    await using server = await release.serve(log, quiet)
    expect(await importedDays(log, server.addresses.grpc.port)).toEqual([2, 1])
  })

  test('its leader refuses them from a follower, and still takes CloudEvents', async () => {
    const { leader, follower, httpPort } = await startCluster(release, today)
    await expectRefusals(follower)
    for (const repeated of [false, true])
      expect(await post(httpPort, '', 'k', [3, 2])).toMatchObject({ count: 2, repeated })
    const stored = await leader.read('cloud').toArray()
    expect(stored.map(({ time }) => time.getUTCDate())).toEqual([3, 2])
  })

  test('its follower forwards none of them, and reads those that the leader stores', async () => {
    const { leader, follower, grpcPort } = await startCluster(today, release)
    await expectRefusals(follower)
    const grpc = grpcCaller(grpcPort)
    onTestFinished(() => grpc.close())
    const part = checkAppend('t', keyed, undefined)
    const { details } = await grpc.ask(eventLogMethods.append as never, appendToSend(part))
    expect(details).toContain('A topic must have at least one character')
    const events = timed.map((event, at) => ({ ...event, key: String(at) }))
    for (const count of [2, 0]) expect(await leader.append('u', events)).toMatchObject({ count })
    const stored = await follower.read('u', { consistency: 'linearizable' }).toArray()
    expect(stored.map(({ time, tags }) => [time.getUTCDate(), ...tags])).toEqual([[2], [1]])
  })

  test('a retry of CloudEvents finds the attempt that its server has stored', async () => {
    const store = new MemoryLevel()
    for (const { EventLog, serve } of [release, today]) {
      await store.open()
      await using log = await EventLog.open(store)
      await using server = await serve(log, quiet)
      const { port } = server.addresses.http
      const receipt = { count: 2, repeated: serve === today.serve }
      expect(await post(port, '', 'same', [2, 2])).toMatchObject(receipt)
      expect(await post(port, '', 'each', [3, 2])).toMatchObject(receipt)
      expect(await post(port, 'producerId=p&producerSequence=0', 'p', [2, 2])).toMatchObject(
        receipt,
      )
      expect(await post(port, '', 'each', [3, 2, 1])).toMatchObject({ code: 'GOETHE_CONFLICT' })
      expect(await log.describe('cloud')).toMatchObject({ count: 6 })
    }
  })
})

describe.skipIf(!hasReleasedEngine)("on the last release's schema in PostgreSQL", () => {
  const database = useBareDatabase()

  test('a server still takes CloudEvents and an import', async () => {
    onTestFinished(silenceWarnings('GOETHE_OLD_SCHEMA'))
    const schema = database.newSchema()
    await database.pool.query(releasedSchemaSql(schema))
    const log = await database.open({ schema, createSchema: false })
    await using server = await today.serve(log, quiet)
    for (const repeated of [false, true]) {
      const receipt = await post(server.addresses.http.port, '', 'k', [3, 2])
      expect(receipt).toMatchObject({ count: 2, repeated })
    }
    expect(await importedDays(log, server.addresses.grpc.port)).toEqual([2, 1])
  })
})
