import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { BasicLogApi } from '@goethe/core'
// The owner would load this within the deadline of a call, which takes long from the sources.
import '@goethe/server'
import { openSharedLog } from '@goethe/shared'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { Ending } from '../ending.js'

let folder: string
let log: BasicLogApi

beforeEach(async () => {
  const temporary = await temporaryFolder()
  folder = temporary.folder
  log = await openSharedLog(join(folder, 'log'))
  await log.append('jobs', 'one')
  // Unlike a teardown, this runs after the workers of a test have stopped.
  onTestFinished(() => log.close().then(temporary.remove))
})

test('pause and resume change a consumer, and cursors shows it', async () => {
  await goethe('consume job* -c w --drain')
  expect(jsonLines((await goethe('pause job* w')).stdout)).toEqual([
    { topic: '*:job', consumer: 'w', paused: true },
  ])
  expect((await goethe('cursors --text')).stdout).toMatch(/PAUSED\n.* yes\n/)
  expect((await goethe('cursors job* w --text')).stdout).toBe('0 workers, paused\n')
  expect((await goethe('resume job* w --text')).stdout).toContain('is resumed')
  expect((await goethe('cursors --text')).stdout).not.toContain('PAUSED')
})

test('retry ends the delays of the jobs with a tag, with an id, or of all', async () => {
  const tagged = ['a', 'b', 'c', 'd'].map((tag) => ({ tags: [tag] }))
  const { lastId } = await log.append('hooks', tagged)
  for await (const { event, nack } of log.consumer('hooks', 'w')) {
    await nack({ delayMs: 3_600_000 })
    if (event.id === lastId) break
  }
  expect(jsonLines((await goethe('retry hooks w --tag a')).stdout)).toEqual([
    { topic: 'hooks', consumer: 'w', count: 1 },
  ])
  expect((await goethe(`retry hooks w --id ${lastId} --text`)).stdout).toContain('of 1 job of w')
  expect((await goethe('retry hooks w --text')).stdout).toContain('of 2 jobs of w')
})

test.each([
  ['retry jobs nobody', "There is no consumer 'nobody'"],
  ['retry jobs w --id 3', 'must be the id of an event'],
  ['retry jobs w --id 1700000000000000000 --id 1700000000000000001', 'takes one id'],
  ['pause jobs nobody', "There is no consumer 'nobody'"],
  ['consume jobs -c w --priority 1', 'need --limit-name'],
  ['consume jobs -c w --limit-name api', '--limit-name needs'],
  ['consume jobs -c w --limit-name api --limit-rate 100', 'such as 100/1m'],
  ['consume jobs -c w --limit-each tenant', '--limit-each needs'],
  ['consume jobs -c w --limit-each-rate 1/s', 'need --limit-each'],
  ['consume jobs -c w --timeout 1s', 'need --exec'],
])('%s is refused', async (line, message) => {
  expect(await goethe(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})

test('cursors shows how many events wait for a consumer with a query, and for how long', async () => {
  await log.append('mixed', { type: 'Job' })
  await goethe('consume mixed -c w --type Job --drain')
  await log.append('mixed', [{ type: 'Other' }, { type: 'Job' }, { type: 'Other' }])
  expect((await goethe('cursors mixed --text')).stdout).toMatch(/\nmixed +w +#1 +1 +1 +\d+ ?m?s /)
})

test('dead-letters --stacks prints the stack below its dead letter', async () => {
  for await (const { nack } of log.consumer('jobs', 'w', { maxAttempts: 1, deadLetter: 'dead' })) {
    await nack({ error: new Error('No \u001b paper') })
    break
  }
  const { stdout } = await goethe('dead-letters dead --stacks --text')
  expect(stdout).toMatch(/jobs #1 .*\n {4}Error: No \S+ paper\n +at .*jobs\.int\.test/)
  expect(stdout).not.toContain('\u001b')
})

describe.skipIf(process.platform === 'win32')('consume --exec', () => {
  const lastAttempt = '--max-attempts 1 --dead-letter dead'
  const endless = 'touch begun; while :; do sleep 0.05; done 2>/dev/null'
  const polite = `trap 'echo stopped >ended; exit 0' TERM; ${endless}`

  test('cursors shows the running event and the limit of a worker', async () => {
    work('--limit-name api --limit-concurrency 4 --limit-rate 100/m --priority -2', endless)
    await expect
      .poll(async () => (await goethe('cursors jobs w --text')).stdout)
      .toMatch(
        /^1 worker\nlimit api: 1 of 4 running, 100 per 1m, priority -2\nRUNNING .*\njobs #1 +1 /,
      )
  })

  test('--limit-each runs one command for each tenant', async () => {
    await log.append(
      'hooks',
      ['a', 'a', 'b'].map((tenant) => ({ tags: [`tenant:${tenant}`] })),
    )
    const limit = '--limit-each tenant --limit-each-concurrency 1 --limit-each-rate 10/s'
    work(`-P 3 ${limit}`, endless, 'hooks')
    const running = async () =>
      (await log.describeConsumer('hooks', 'w')).running.map(({ sequence }) => sequence)
    await expect.poll(async () => (await running()).toSorted((a, b) => a - b)).toEqual([1, 3])
  })

  test('a timed stop ends the command, and its event loses no attempt', async () => {
    const { interrupt } = work('--max-attempts 2 --limit 1', polite)
    await appears('begun')
    expect((await interrupt()).code).toBe(130)
    expect(await readFile(join(folder, 'ended'), 'utf8')).toBe('stopped\n')
    expect(jsonLines((await goethe('consume jobs -c w --drain')).stdout)).toMatchObject([
      { attempt: 1 },
    ])
  })

  test('a command that ignores SIGTERM is killed', async () => {
    const { interrupt } = work('--kill-after 1ms', `trap '' TERM; ${endless}`)
    await appears('begun')
    expect((await interrupt()).stderr).toContain('the command was stopped')
  })

  test('a command is stopped when its worker loses the event', async () => {
    const { interrupt } = work(lastAttempt, polite)
    await appears('begun')
    await log.cursor('jobs', 'w').seek('end')
    await appears('ended')
    expect((await interrupt()).stderr).toContain('the command was stopped')
  })

  test('a timeout fails the attempt', async () => {
    await work(`${lastAttempt} --timeout 50ms --drain`, polite).ended
    expect((await goethe('dead-letters dead')).stdout).toContain(
      'the command ran longer than 50 ms',
    )
  })

  test.each([
    ['--postpone 1ms', 0],
    ['--retry-delay 1ms', 1],
  ])('with %s, exit code 75 makes %i dead letters', async (option, count) => {
    const command = 'test -e begun || { touch begun; exit 75; }'
    expect((await work(`${lastAttempt} ${option} --drain`, command).ended).code).toBe(0)
    expect(await log.read('dead').toArray()).toHaveLength(count)
  })

  test('--delay-first-retry makes the first retry wait', async () => {
    const begunMs = performance.now()
    const { stderr } = await work('--delay-first-retry --drain', 'test $GOETHE_ATTEMPT = 2').ended
    expect(stderr).toContain('redelivered after a delay')
    // The delay is at least half of `retryDelayMs`.
    expect(performance.now() - begunMs).toBeGreaterThan(490)
  })
})

function goethe(line: string, more: string[] = [], stop = new AbortController()) {
  const environment = { GOETHE_DATA: join(folder, 'log'), PATH: process.env['PATH'] }
  return runGoethe([...line.split(' '), ...more], { environment, stop })
}

function work(options: string, command: string, topic = 'jobs') {
  const stop = new AbortController()
  const line = `consume ${topic} -c w --stop-timeout 1ms ${options} --exec`
  const ended = goethe(line, [`cd '${folder}'; ${command}`], stop)
  const interrupt = () => {
    stop.abort(new Ending('Ended by Ctrl-C', 130))
    return ended
  }
  onTestFinished(async () => void (await interrupt()))
  return { ended, interrupt }
}

function appears(file: string): Promise<void> {
  return expect.poll(() => existsSync(join(folder, file))).toBe(true)
}
