import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import type { BasicLogApi } from '@goethe/core'
import { openStore } from '@goethe/server/store'
import { type Run, workflows } from '@goethe/workflows'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { hasPostgres } from '../../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../../postgres/tests-support/test-database.js'
import { startTestServer } from '../../../server/tests-support/test-server.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import type { Environment } from '../shell.js'

interface Place {
  readonly environment: Environment
  open(): Promise<BasicLogApi & AsyncDisposable>
}

const noWorker = 'No run can go on, because the journal has no worker\n'

let place: Place
let hasPaper: boolean

const definitions = {
  async print(run: Run, text: string) {
    const printer = () => {
      if (!hasPaper) throw new Error('No \u001b[31mpaper')
      return text
    }
    return run.step('ticket', printer, { maxAttempts: 2, retryDelayMs: 0 })
  },
  async notify(run: Run) {
    try {
      await definitions.print(run, 'faust')
    } catch (error) {
      await run.step('mail', () => 'sorry')
      throw error
    }
    return run.step('mail', () => 'thanks')
  },
  async sell(run: Run) {
    await run.step('charge', () => 5, { undo: 'print' })
    throw new Error('Sold out')
  },
  sellAll: (run: Run) => run.child('sale', 'sell'),
  async collect(run: Run, order: number) {
    const payment = { types: ['Paid'], tags: [`order:${order}`] }
    await run.waitFor('paid', payment, { timeoutMs: 86_400_000 })
  },
}

/** Starts these runs, and lets a worker do all that is due. */
async function work(runs: { print?: string[]; collect?: number[] } = {}, topic?: string) {
  await using log = await place.open()
  const flows = workflows(log, definitions, {
    topic,
    watch: ['payments'],
    onFailure: () => undefined,
  })
  await using worker = await flows.work()
  for (const text of runs.print ?? []) await flows.start('print', text, text)
  for (const order of runs.collect ?? []) await flows.start('collect', `order-${order}`, order)
  await worker.idle()
}

const goethe = (line: string, environment?: Environment) =>
  runGoethe(['workflows', ...line.split(' ')], {
    environment: { ...place.environment, ...environment },
  })

async function results(line: string): Promise<Record<string, unknown>[]> {
  const { code, stdout, stderr } = await goethe(`${line} --json`)
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return jsonLines(stdout)
}

beforeEach(() => {
  hasPaper = false
})

function commonTests(): void {
  test('lists, shows, cancels and retries runs', async () => {
    await work({ print: ['faust'], collect: [1, 2] })
    expect(await results('--state failed')).toMatchObject([{ id: 'faust', workflow: 'print' }])
    expect(await results('--state waiting')).toHaveLength(2)
    expect(await results('faust')).toMatchObject([
      {
        input: 'faust',
        timeline: ['Started', 'Retrying', 'Done', 'Failed'].map((type) => ({ type })),
      },
    ])
    expect(await results('faust --retry')).toEqual([{ id: 'faust', retried: true }])
    expect(await results('order-1 --cancel --yes')).toEqual([{ id: 'order-1', cancelled: true }])
    await results('order-2 --cancel --force --yes')
    expect(await results('--state cancelled')).toMatchObject([{ id: 'order-2' }])
    hasPaper = true
    await work()
    expect(await results('faust')).toMatchObject([{ state: 'completed', result: 'faust' }])
    expect(await results('order-1')).toMatchObject([{ state: 'cancelled' }])
  })

  test('redact erases the runs of its tag, or says that they remain', async () => {
    {
      await using log = await place.open()
      const flows = workflows(log, definitions, { topic: 'mails' })
      await flows.start('print', 'other', 'albert', { tags: ['person:5'] })
      const tags = ['person:4']
      await flows.start('print', 'now', 'lotte', { tags })
      const schedule = [flows.starting('print', 'later', 'lotte', { tags, delayMs: 86_400_000 })]
      await log.append('people', { tags, data: 'lotte' }, { schedule })
    }
    const environment = {
      ...place.environment,
      ...(place.environment['GOETHE_TOKEN'] && { GOETHE_TOKEN: 'worker' }),
    }
    const redact = (line: string) =>
      runGoethe(`redact ${line} --tag person:4 --reason asked --yes --json`.split(' '), {
        environment,
      })
    expect(jsonLines((await redact('* --dry-run')).stdout)).toEqual([
      { wouldRedact: 1, wouldEraseRuns: 2 },
    ])
    for (const line of ['people', '* --type Joined'])
      expect((await redact(line)).stderr).toMatch(/'mails' still has .*GOETHE_RUNS_NOT_ERASED/)
    expect(await redact('* --keep-runs')).toMatchObject({ code: 0 })
    const { stdout, stderr } = await redact('*')
    expect(jsonLines(stdout)).toEqual([{ count: 0, erasedRuns: 2 }])
    expect(stderr).not.toContain('GOETHE_')
    await using log = await place.open()
    const left = [...(await log.read('*').toArray()), ...(await log.scheduled('*'))]
    expect(left.flatMap((event) => event.text().match(/lotte|albert/g) ?? [])).toEqual(['albert'])
  })

  test('a log without workflows has no runs', async () => {
    await (await place.open()).close()
    expect(await goethe('--text')).toEqual({ code: 0, stdout: '', stderr: 'no runs\n' })
    for (const line of ['faust', 'faust --retry', 'faust --cancel', '--topic misspelt'])
      expect(await goethe(line)).toMatchObject({ code: 3 })
  })
}

describe('in a directory', () => {
  beforeEach(async () => {
    const { folder, remove } = await temporaryFolder()
    const data = join(folder, 'log')
    place = { environment: { GOETHE_DATA: data }, open: () => openStore(data, {}) }
    return remove
  })

  commonTests()

  test('tables show waits, attempts and errors, without control characters', async () => {
    await work({ print: ['faust'], collect: [1] })
    expect((await goethe('--text')).stdout.split('\n')).toEqual([
      expect.stringMatching(/^RUN +WORKFLOW +STATE +STARTED +TOOK +DETAILS$/),
      expect.stringMatching(/^order-1 +collect +waiting .* paid: Paid order:1, until 2\S+$/),
      expect.stringMatching(/^faust +print +failed .* Error: No \\u001b\[31mpaper$/),
      '',
    ])
    const { stdout } = await goethe('faust --text --stacks')
    expect(stdout).toMatch(/^workflow +print, version 1\nstate +failed$/m)
    expect(stdout).toMatch(/ ticket +step +attempt failed +1 .*paper; next attempt at 2/)
    expect(stdout).toMatch(/ ticket +step +failed +2 .*paper\n +Error: .*\n +at /)
    expect(stdout).not.toContain('\u001b')
  })

  test('shows queued runs, counts, and that no worker exists', async () => {
    await work({ print: ['faust'], collect: [1] })
    {
      await using log = await place.open()
      const input = new Map([[1n, Buffer.from('a')]])
      await workflows(log, { echo: (_run, _input: unknown) => 0 }).start('echo', 'new', input, {
        tags: ['shop:1'],
      })
    }
    await results('faust --retry')
    expect(await results('--state queued')).toMatchObject([{ id: 'new' }])
    expect(await results('new')).toMatchObject([{ input: [['1', 'YQ==']] }])
    expect((await goethe('--tag shop:1 --text')).stdout).toMatch(/^RUN.*\nnew +echo +queued .*\n$/)
    expect(await results('--counts')).toMatchObject([{ running: 2, queued: 1, workers: 0 }])
    expect(await goethe('--counts --text')).toMatchObject({
      stdout: expect.stringMatching(/^running +2, of which 1 queued\nwaiting +1\n/),
      stderr: noWorker,
    })
  })

  test('shows causes, clean-ups and ignored cancellations, and a retry of many leaves out those that went on', async () => {
    const cause = Object.assign(new Error('Refused'), { status: 402 })
    async function book(run: Run) {
      const pay = () => Promise.reject(new Error('No money', { cause }))
      try {
        await run.step('pay', pay, { maxAttempts: 1 })
      } finally {
        await run.step('release', () => true)
      }
    }
    const trip = (run: Run) => run.child('seat', book)
    const stubborn = (run: Run) => run.sleep('rest', 86_400_000).catch(() => 'done')
    {
      await using log = await place.open()
      const flows = workflows(log, { book, trip, stubborn }, { onFailure: () => undefined })
      await using worker = await flows.work()
      for (const name of ['book', 'trip', 'stubborn'] as const) await flows.start(name, name)
      await flows.start('book', 'second')
      await worker.idle()
      await flows.cancel('stubborn')
      await worker.idle()
    }
    expect((await goethe('trip --text')).stdout).toMatch(
      /No money\n +caused by Error: Refused \(status 402\)\nafter failure +release in trip\/seat\n/,
    )
    expect((await goethe('stubborn --text')).stdout).toContain('completed, despite cancellation')
    expect(await goethe('--retry --workflow book')).toMatchObject({ code: 2 })
    expect(await goethe('--retry --workflow book --yes --text')).toMatchObject({
      stdout: '0 runs will be continued by a worker\n',
      stderr: expect.stringMatching(
        /leaves out 1 child run.*'second' has gone on.*'release'.*left out 2 runs/s,
      ),
    })
    expect(await results('--state failed')).toHaveLength(4)
  })

  test('shows what a run owes, and retries its undos but no undone run', async () => {
    {
      await using log = await place.open()
      await workflows(log, definitions).start('sell', 'sale')
    }
    await work()
    const { stdout } = await goethe('sale --text')
    expect(stdout).toContain('failed, owes undos')
    expect(stdout).toContain('charge: failed, workflow print, run sale/charge~undo')
    expect(stdout).toMatch(/undo cause +Error: /)
    expect(await results('--owing')).toMatchObject([{ id: 'sale' }])
    expect(await results('--owing --counts')).toMatchObject([{ failed: 1 }])
    for (const wrong of ['sale --owing', '--owing --state waiting'])
      expect(await goethe(wrong)).toMatchObject({ code: 2 })
    expect((await goethe('sale --cancel --yes')).stderr).toContain('--retry continues them')
    expect(await results('--workflow sell --retry --yes')).toEqual([{ retried: 1 }])
    hasPaper = true
    await work()
    expect((await goethe('sale --text')).stdout).toContain('charge: undone')
    expect((await goethe('--owing --text')).stderr).toContain('no stopped runs that owe an undo')
    expect((await goethe('--workflow sell --retry')).stderr).toContain('leaves out 1 undone run')
    expect((await goethe('sale --retry')).stderr).toContain('has undone its work')
  })

  test('retries the undos of a child without its parent, and cancels no undo without --force', async () => {
    {
      await using log = await place.open()
      await workflows(log, definitions).start('sellAll', 'all')
    }
    await work()
    expect(await results('--workflow sell --retry --yes')).toEqual([{ retried: 1 }])
    await goethe('all/sale/charge~undo --retry')
    expect((await goethe('all/sale/charge~undo --cancel --yes')).stderr).toContain(
      'undoes the work of another run',
    )
  })

  test('--force finishes one run that has gone on after its error', async () => {
    {
      await using log = await place.open()
      await workflows(log, definitions).start('notify', 'r')
    }
    await work()
    hasPaper = true
    expect((await goethe('r --retry')).stderr).toContain("after its error, with 'mail'")
    expect(await goethe('--workflow notify --retry --force --yes')).toMatchObject({ code: 2 })
    expect((await goethe('r --retry --force')).stderr).toContain('after the failure: mail')
    await work()
    expect(await results('r')).toMatchObject([{ state: 'completed' }])
  })

  test('lists, counts and explains a suspended run, and cancels a stopped one', async () => {
    await work({ collect: [1, 2] })
    {
      await using log = await place.open()
      const release = {
        collect: (run: Run) => run.sleep('rest', 1),
        stuck: () => new Promise(() => undefined),
      }
      const flows = workflows(log, release, { watch: ['payments'], onError() {}, onFailure() {} })
      await using worker = await flows.work()
      await flows.start('stuck', 'stuck')
      await log.append('payments', { type: 'Paid', tags: ['order:1'] })
      await worker.idle()
    }
    expect(await results('--held')).toMatchObject([{ id: 'order-1' }])
    expect(await results('--counts')).toMatchObject([{ running: 1, held: 1 }])
    expect((await goethe('order-1 --text')).stdout).toMatch(
      /running, suspended\nsuspended because +The code/,
    )
    expect((await goethe('order-1 --retry')).stderr).toContain("the code begins 'rest'")
    expect(await results('stuck --cancel --yes')).toEqual([{ id: 'stuck', cancelled: true }])
  })

  test('the timeline names the event that has ended a wait', async () => {
    await work({ collect: [1] })
    {
      await using log = await place.open()
      await log.append('payments', { type: 'Paid', tags: ['order:1'] })
    }
    await work()
    expect((await goethe('order-1 --text')).stdout).toMatch(
      / paid +waitFor +done +payments #1 Paid\n/,
    )
  })

  test('a list keeps to its workflow, its limit and its journal', async () => {
    await work({ print: ['faust'], collect: [1, 2, 3] })
    await work({ collect: [4] }, 'others')
    const ids = async (line: string) => (await results(line)).map(({ id }) => id)
    expect(await ids('--workflow print')).toEqual(['faust'])
    expect(await ids('--limit 2')).toEqual(['order-3', 'order-2'])
    expect(await ids('--topic others')).toEqual(['order-4'])
    expect((await goethe('--limit 3 --text')).stderr).toContain('There are more runs')
    expect((await goethe('--limit 4 --text')).stderr).toBe(noWorker)
  })

  test('a list goes on after an empty page', async () => {
    {
      await using log = await place.open()
      const flows = workflows(log, definitions)
      await flows.start('print', 'faust', '')
      await Promise.all(Array.from({ length: 1010 }, (_, n) => flows.start('collect', `${n}`, n)))
    }
    expect(await results('--workflow print')).toMatchObject([{ id: 'faust' }])
  })

  test('a change that does not fit the state of the run is refused', async () => {
    await work({ print: ['faust'], collect: [1] })
    expect(await goethe('faust --cancel --yes')).toMatchObject({
      code: 1,
      stderr: 'goethe: Run faust has already failed\n',
    })
    expect((await goethe('order-1 --retry')).stderr).toContain('is waiting, but only a failed run')
    await results('order-1 --cancel --force --yes')
    expect(await results('order-1 --cancel')).toEqual([{ id: 'order-1', cancelled: false }])
  })

  test('wrong usage changes nothing', async () => {
    await work({ collect: [1] })
    for (const line of [
      'order-1 --cancel',
      'order-1 --force',
      'order-1 --cancel --retry',
      'order-1 --state waiting',
      '--cancel --yes',
      '--retry --yes',
      '--retry --workflow collect --state waiting',
      'order-1 --counts',
      '--state asleep',
    ])
      expect({ line, ...(await goethe(line)) }).toMatchObject({ line, code: 2 })
    expect((await results('order-1'))[0]).not.toHaveProperty('isCancelling')
  })
})

describe('on a server', () => {
  beforeEach(async () => {
    const token = (name: string, topics: string, rights: readonly string[]) => ({
      name,
      sha256: createHash('sha256').update(name).digest('hex'),
      grants: [{ topics, rights }],
    })
    const tokens = [
      token('worker', '*', ['read', 'append', 'consume', 'admin']),
      token('operator', '*', ['read', 'append']),
      token('reader', 'workflows', ['read']),
    ]
    const server = await startTestServer({ flags: { authTokens: JSON.stringify(tokens) } })
    onTestFinished(() => server[Symbol.asyncDispose]())
    const address = `goethe://127.0.0.1:${server.server.addresses.grpc.port}`
    place = {
      environment: { GOETHE_SERVER: address, GOETHE_TOKEN: 'operator' },
      open: async () => connect(address, { token: 'worker' }),
    }
  })

  commonTests()

  test('the right to read shows runs, but does not change them', async () => {
    await work({ print: ['faust'], collect: [1] })
    const reader = { GOETHE_TOKEN: 'reader' }
    for (const line of ['--state running', '--state waiting', 'faust --topic workflows'])
      expect(await goethe(line, reader)).toMatchObject({ code: 0 })
    for (const line of ['faust --retry', 'order-1 --cancel --yes'])
      expect((await goethe(line, reader)).stderr).toContain('GOETHE_FORBIDDEN')
  })
})

describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
  const database = useDatabase()
  beforeEach(async () => {
    const schema = await database.unusedSchema()
    place = {
      environment: { GOETHE_POSTGRES: database.server.address, GOETHE_POSTGRES_SCHEMA: schema },
      open: () => database.open({ schema }),
    }
  })

  commonTests()
})
