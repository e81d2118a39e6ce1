import { fileURLToPath } from 'node:url'
import { connect } from '@goethe/client/web'
import type { BasicLogApi, EventLog } from '@goethe/core'
import { build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'
import { WebServer } from '../../client/tests-support/web-server.js'
import { authorized } from '../../server/src/auth/authorized-log.js'
import type { Right } from '../../server/src/identity.js'
import { inMemory } from '../tests-support/logs.js'
import { awaitPayment, day, fail, paid, setUp } from '../tests-support/set-up.js'
import { type WorkflowRuns, workflowRuns, workflows } from './index.js'

/** A log with a waiting run and a failed one, whose cause is gone. */
async function withRuns(): Promise<EventLog> {
  const { log, deploy } = await setUp(inMemory)
  let calls = 0
  const { flows, worker } = await deploy({
    awaitPayment,
    flaky: () => (calls++ === 0 ? fail('broken') : 'mended'),
  })
  await flows.start('awaitPayment', 'waiting', 1)
  await flows.start('flaky', 'failed')
  await worker.idle()
  return log as EventLog
}

async function assertSees(runs: WorkflowRuns): Promise<void> {
  const states = ['waiting', 'failed', 'running'] as const
  const pages = await Promise.all(states.map((state) => runs.list({ state })))
  expect(pages.map((page) => page.runs.map(({ id }) => id))).toEqual([['waiting'], ['failed'], []])
  expect((await runs.describe('failed')).timeline).toMatchObject([
    { type: 'Started' },
    { error: { message: 'broken' } },
  ])
}

async function assertManages(runs: WorkflowRuns): Promise<void> {
  expect([await runs.cancel('waiting'), await runs.retry('failed')]).toEqual([true, true])
  const ends = ['waiting', 'failed'].map(async (id) => {
    let last: string | undefined
    for await (const { state } of runs.follow(id)) last = state
    return last
  })
  expect(await Promise.all(ends)).toEqual(['cancelled', 'completed'])
}

function withRights(log: BasicLogApi, rights: Record<string, Right[]>): BasicLogApi {
  const grants = Object.entries(rights).map(([topics, own]) => ({ topics, rights: own }))
  return authorized(log as EventLog, { name: 'caller', grants })
}

test('the web client lists, describes, follows, cancels and retries runs', async () => {
  const server = await WebServer.start(await withRuns())
  const client = connect(server.url)
  onTestFinished(async () => {
    await client.close()
    await server.stop(0)
  })
  await assertSees(workflowRuns(client))
  await assertManages(workflowRuns(client))
})

test('operators need read to see runs, and append to manage them', async () => {
  const log = await withRuns()
  const reader = workflowRuns(withRights(log, { workflows: ['read'] }))
  await assertSees(reader)
  await expect(reader.cancel('waiting')).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  await expect(reader.retry('failed')).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  await assertManages(workflowRuns(withRights(log, { workflows: ['read', 'append'] })))
})

test('a worker without admin executes runs, and reports that it cannot sweep', async () => {
  const { log, clock } = await setUp(inMemory)
  const own = withRights(log, {
    workflows: ['read', 'append', 'consume'],
    'workflows-dead': ['append'],
    payments: ['read', 'consume'],
  })
  const errors: unknown[] = []
  const flows = workflows(
    own,
    { awaitPayment, ship: (run) => run.append('ship', 'parcels', 'text') },
    { watch: ['payments'], onError: (error) => errors.push(error), onFailure: () => undefined },
  )
  await using worker = await flows.work()
  await log.append('payments', paid(1, 'cash'))
  expect(await flows.run('awaitPayment', 'r', 1)).toBe('cash')
  await expect(flows.run('ship', 's')).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  await worker.idle()
  clock.advance(day)
  await worker.idle()
  expect(errors).toMatchObject([{ code: 'GOETHE_FORBIDDEN' }])
})

test('a redaction warns of remaining runs only in the journals that its caller may see', async () => {
  const log = await withRuns()
  const warningsFor = async (rights: Record<string, Right[]>): Promise<string[]> => {
    const texts: string[] = []
    const options = { match: { tags: ['order:1'] }, reason: 'asked', keepTags: [] }
    await withRights(log, rights).redact('payments', {
      onWarning: (text) => void texts.push(text),
      ...options,
    })
    return texts
  }
  expect(await warningsFor({ payments: ['admin'] })).toEqual([])
  expect(await warningsFor({ '*': ['admin'] })).toEqual([expect.stringContaining("'workflows'")])
  expect(await workflowRuns(log).erase('order:1')).toBe(1)
  expect(await warningsFor({ '*': ['admin'] })).toEqual([])
})

test('a page that imports workflowRuns gets no worker', async () => {
  const resolveDir = fileURLToPath(new URL('.', import.meta.url))
  const { metafile } = await build({
    stdin: { contents: "export { workflowRuns } from './index.ts'", resolveDir },
    tsconfig: `${resolveDir}../tsconfig.json`,
    bundle: true,
    external: ['@goethe/directory-lock'],
    minify: true,
    format: 'esm',
    write: false,
    metafile: true,
  })
  const { inputs } = Object.values(metafile.outputs)[0]!
  const used = Object.keys(inputs).filter((path) => inputs[path]!.bytesInOutput > 0)
  expect(
    used.filter((path) =>
      /workflows\/src\/(execution|worker|upkeep)\/|core\/src\/level\//.test(path),
    ),
  ).toEqual([])
})
