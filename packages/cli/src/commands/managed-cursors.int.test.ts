import { type Run, workflows } from '@goethe/workflows'
import { connect } from '@goethe/client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../server/tests-support/test-server.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

let server: TestServer
let address: string

beforeAll(async () => {
  server = await startTestServer()
  address = `127.0.0.1:${server.server.addresses.grpc!.port}`
  await using log = connect(address)
  await log.append('sales', ['a', 'b'])
  await log.append('parcels', 'a')
  const wait = (run: Run) => run.waitFor('paid', { tags: [run.id] }, { timeoutMs: 86_400_000 })
  const flows = workflows(log, { wait }, { watch: ['sales'] })
  await flows.start('wait', 'one')
  await using worker = await flows.work()
  await worker.idle()
  const instance = { id: 'one', isRunning: true }
  await log.reportProjection('sales', 'sums', { version: 1, state: 'ok', instance })
  await log.cursor('sales', 'projection-sums', { hold: 'bounded' }).seek('start')
  await log.cursor('sales', 'keeper', { hold: true }).seek('start')
  await log.cursor('sales', 'executor').seek('start')
})
afterAll(() => server[Symbol.asyncDispose]())

const goethe = (line: string) => runGoethe([...line.split(' '), '--server', address])

test.for([
  ['seek workflows end -c keeper', 'lower keepMs'],
  ['hold workflows keeper --release', 'lower keepMs'],
  ['delete workflows -c keeper --yes', 'lower keepMs'],
  ['consume workflows -c keeper --drain', 'lower keepMs'],
  ['seek workflows end -c executor', 'cancel it'],
  ['seek sales end -c workflows-router', 'cancel it'],
  ['hold sales workflows-router --release', 'delete the cursor'],
  ['seek sales end -c projection-sums', 'let apply ignore it'],
  ['pause sales projection-sums', 'stop its program'],
  ['delete sales -c projection-sums --yes', 'stop its program'],
] as const)('goethe %s is refused', async ([line, advice]) => {
  const { code, stderr } = await goethe(line)
  expect(stderr).toContain(advice)
  expect(code).not.toBe(0)
})

test.for([
  'seek sales end -c keeper',
  'seek sales end -c executor',
  'pause sales keeper',
  'seek sales end -c projection-other',
  'seek sales end -c mail-router',
  'seek parcels start -c workflows-router',
  'consume parcels -c workflows-router --drain',
  'pause workflows executor',
])('goethe %s works', async (line) => {
  expect((await goethe(line)).code).toBe(0)
})

test.for([
  ['POST', 'workflows/cursors/keeper/seek', { to: 'end' }, 409],
  ['POST', 'workflows/cursors/keeper/hold', { hold: false }, 409],
  ['DELETE', 'workflows/cursors/keeper', undefined, 409],
  ['POST', 'workflows/cursors/keeper/seek', { to: 'end', hold: true }, 409],
  ['POST', 'workflows/cursors/keeper/seek?boundedHold=true', { to: 'start' }, 409],
  ['POST', 'workflows/cursors/keeper/begin', { from: 'end' }, 409],
  ['POST', 'workflows/cursors/keeper/begin', { hold: false }, 409],
  ['POST', 'workflows/cursors/keeper/commit', { id: '1', sequence: 1 }, 409],
  ['POST', 'sales/cursors/keeper/begin', {}, 200],
  ['POST', 'workflows/cursors/keeper/pause', {}, 409],
  ['POST', 'workflows/consumers/keeper/take?hold=false', {}, 409],
  ['DELETE', 'workflows/cursors/executor', undefined, 409],
  ['POST', 'sales/cursors/workflows-router/hold', { hold: false }, 409],
  ['POST', 'sales/cursors/projection-sums/pause', {}, 409],
  ['POST', 'workflows/cursors/executor/seek', { to: 'end' }, 409],
  ['POST', 'sales/cursors/projection-sums/seek', { to: 'seq:2' }, 409],
  ['POST', 'workflows/cursors/keeper/seek', { to: 'start', hold: true }, 200],
  ['POST', 'sales/cursors/projection-sums/seek?boundedHold=true', { to: 'start' }, 200],
] as const)('%s %s with %j gets the status %i', async ([method, path, body, status]) => {
  expect((await server.send(method, `/v1/topics/${path}`, body)).status).toBe(status)
})

test('a commit in the session of a worker does not move the keeper', async () => {
  await using log = connect(address)
  const path = '/v1/topics/workflows/cursors/keeper'
  const sought = await server.send('POST', `${path}/seek`, { to: 'start', hold: true })
  const { session } = sought.json
  const { id, sequence } = (await log.describe('workflows')).last
  const body = { id: String(id), sequence, session }
  expect((await server.send('POST', `${path}/commit`, body)).status).toBe(409)
})

test('gRPC refuses the same changes', async () => {
  await using log = connect(address)
  const keeper = log.cursor('workflows', 'keeper')
  for (const change of [
    () => keeper.seek('end'),
    () => keeper.read().toArray(),
    () => keeper.delete(),
    () => log.cursor('workflows', 'executor').delete(),
    () => log.pauseConsumer('workflows', 'keeper'),
    () => log.setHold('sales', 'workflows-router', false),
  ])
    await expect(change()).rejects.toMatchObject({ code: 'GOETHE_CONFLICT' })
  expect(await log.trim('workflows', { before: 'end' })).toMatchObject({ count: 0 })
})

test('nobody is advised to release a router', async () => {
  const { stderr } = await goethe('retention sales --count 100')
  expect(stderr).toContain('consumer workflows-router')
  expect(stderr).not.toContain('workflows-router --release')
})
