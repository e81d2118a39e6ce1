import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog, GoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  await goethe('append', 'mails', 'one', '--type', 'Invoice')
  await goethe('append', 'mails', 'two')
  const givesUp = ['--max-attempts', '1', '--dead-letter', 'mails-failed']
  await goethe('consume', 'mails', '-c', 'mailer', ...givesUp, '--exec', 'exit 3', '--drain')
  return remove
})

const goethe = (...args: string[]) => runGoethe([...args, '--data', data])
const list = async (...args: string[]) => {
  return jsonLines((await goethe('dead-letters', 'mails-failed', ...args, '--json')).stdout)
}
const handled = async () => {
  const { stdout } = await goethe('consume', 'mails', '-c', 'mailer', '--drain', '--json')
  return jsonLines(stdout).map(({ payload }) => payload)
}

/** Makes one default dead letter in each of these topics, which begin with 'a/'. */
async function giveUp(...topics: string[]): Promise<void> {
  for (const topic of topics) await goethe('append', topic, 'bad')
  await goethe('consume', 'a/*', '-c', 'job', '--max-attempts', '1', '--exec', 'exit 3', '--drain')
}

test('an export of a prefix has its default dead letters, and --tail counts them', async () => {
  await giveUp('a/1', 'a/1')
  const topics = async (...args: string[]) =>
    jsonLines((await goethe(...args, '--json')).stdout).map(({ topic }) => topic)
  const letters = 'a/1/dead-letters'
  expect(await topics('export', 'a/*')).toEqual(['a/1', 'a/1', letters, letters])
  expect(await topics('export', 'a/*', '--tail', '3')).toEqual(['a/1', letters, letters])
  expect(await topics('export', 'a/1/*')).toEqual([letters, letters])
  expect(await topics('topics')).not.toContain(letters)
  expect(await topics('topics', '--dead-letters')).toContain(letters)
  expect(await topics('dead-letters', 'a/1')).toEqual([letters, letters])
  expect(await topics('export', 'a/*', '--type', 'Invoice')).toEqual([])
  expect(await topics('read', 'a/*', '--tail', '1')).toEqual(['a/1'])
})

test('a command keeps its event through a short outage, whatever its timeout', async () => {
  using consumer = vi.spyOn(EventLog.prototype, 'consumer')
  await goethe('consume', 'mails', '-c', 'a', '--ack-timeout', '3s', '--drain', '--exec', 'exit 0')
  await goethe('consume', 'mails', '-c', 'b', '--ack-timeout', '3s', '--drain')
  expect(consumer.mock.calls.map((call) => call[2]?.ackTimeoutMs)).toEqual([15_000, 3000])
})

test('cursors lists the delayed events of one consumer', async () => {
  const log = await openLog(data)
  await (await log.consumer('mails', 'slow').take(1))[0]!.nack({ delayMs: 3_600_000 })
  await log.close()
  const { stdout } = await goethe('cursors', 'mails', 'slow', '--text')
  expect(stdout).toMatch(/^0 workers\n.*\nmails #1 +1 /)
})

test.each(['*::mails:news', '*:mail', '*'])('commands take a consumer of %s', async (topics) => {
  const consume = () => goethe('consume', topics, '-c', 'all', '-n', '1', '--text')
  expect(await goethe('cursors', topics)).toMatchObject({ code: 0 })
  expect((await consume()).stdout).toMatch(/mails.*one/)
  const moved = await goethe('seek', topics, 'start', '-c', 'all', '--json')
  expect(jsonLines(moved.stdout)).toEqual([{ consumer: 'all', id: '0' }])
  expect((await consume()).stdout).toMatch(/mails.*one/)
  expect((await goethe('delete', topics, '-c', 'all', '--yes')).stderr).toMatch(/up to id \d{19}/)
})

describe('dead-letters', () => {
  test('lists and replays the default topics of a prefix together', async () => {
    for (const topic of ['a/1', 'a/1', 'a/2', 'a/2', 'b']) await goethe('append', topic, 'bad')
    for (const topics of ['a/*', 'b'])
      await goethe(
        'consume',
        topics,
        '-c',
        'job',
        '--max-attempts',
        '1',
        '--exec',
        'exit 3',
        '--drain',
      )
    const run = async (...args: string[]) =>
      jsonLines((await goethe('dead-letters', ...args, '--json')).stdout)
    const sources = async (...args: string[]) =>
      (await run(...args)).map(({ topic }) => String(topic).replace('/dead-letters', ''))
    expect(await sources('*')).toEqual(['a/1', 'a/1', 'a/2', 'a/2', 'b'])
    expect(await sources('a/*', '--limit', '3')).toEqual(['a/1', 'a/1', 'a/2'])
    expect((await goethe('dead-letters', 'a/*', '--text')).stdout).toMatch(
      /^a\/2\/dead-letters +#1/m,
    )
    expect((await goethe('cursors', '--text')).stderr).toContain('4 dead letters, the last in a/')
    expect(await goethe('dead-letters', 'a/*', '--retry', '1')).toMatchObject({ code: 2 })
    expect(await goethe('dead-letters', 'a/*', '--replay')).toMatchObject({ code: 2 })
    expect(await run('a/*', '--replay', '--yes', '--limit', '3')).toMatchObject([{ count: 3 }])
    expect(await run('a/*', '--replay', '--yes')).toEqual([{ topic: 'a/*', count: 1, unknown: 0 }])
    expect(await sources('*')).toEqual(['b'])
    expect(await goethe('dead-letters', 'c*')).toMatchObject({ code: 0, stdout: '' })
  })

  test('replays the other topics of a prefix if one is forbidden, and says so', async () => {
    await giveUp('a/1', 'a/2', 'a/3')
    using replay = vi.spyOn(EventLog.prototype, 'replayDeadLetters')
    replay.mockRejectedValueOnce(new GoetheError('GOETHE_FORBIDDEN', 'Missing permission'))
    const { code, stderr } = await goethe('dead-letters', 'a/*', '--replay', '--yes')
    expect(code).toBe(1)
    expect(stderr).toContain('2 events went back, but those of 1 topic stayed: Missing permission')
    const { stdout } = await goethe('dead-letters', 'a/*', '--json')
    expect(jsonLines(stdout)).toMatchObject([{ topic: 'a/1/dead-letters' }])
  })

  test('leaves out one that was settled before an earlier one, or says that it cannot', async () => {
    await list('--discard', '2', '--yes')
    const { stdout, stderr } = await goethe('dead-letters', 'mails-failed', '--json')
    expect([jsonLines(stdout), stderr]).toMatchObject([[{ payload: 'one' }], ''])
    using asked = vi.spyOn(EventLog.prototype, 'describeConsumer')
    asked.mockRejectedValue(new GoetheError('GOETHE_UNAVAILABLE', 'The cluster has no leader'))
    expect((await goethe('dead-letters', 'mails-failed')).stderr).toContain('may include 1 ')
  })

  test('--discard-all discards those of the list', async () => {
    expect(await list('--discard-all', '--type', 'Invoice', '--yes')).toMatchObject([{ count: 1 }])
    expect(await list()).toMatchObject([{ payload: 'two' }])
    expect(await list('--discard-all', '--yes')).toMatchObject([{ count: 1 }])
    expect(await list('--replay', '--yes')).toMatchObject([{ count: 0 }])
  })

  test('retries or discards a single one', async () => {
    expect(await list('--discard', '1', '--yes')).toMatchObject([{ settled: true }])
    expect(await list('--retry', '1')).toMatchObject([{ settled: false }])
    expect((await goethe('dead-letters', 'mails-failed', '--retry', '3')).stderr).toContain(
      'no dead letter #3',
    )
    expect(await list('--retry', '2')).toMatchObject([{ settled: true }])
    expect(await handled()).toEqual(['two'])
  })

  test('lists where events come from, and why they failed', async () => {
    const origin = { topic: 'mails', sequence: 1, consumer: 'mailer', attempts: 1 }
    expect(await list('--type', 'Invoice')).toMatchObject([
      {
        payload: 'one',
        metadata: { deadLetter: { ...origin, error: 'the command ended with exit code 3' } },
      },
    ])
    const { stdout } = await goethe('dead-letters', 'mails-failed', '--text', '--limit', '1')
    expect(stdout).toMatch(/mails #1 +mailer +1 .* the command ended with exit code 3\n$/)
    expect(await list('--consumer', 'other')).toEqual([])
  })

  test('lists those of an export as plain text, whatever the file says', async () => {
    const file = `${data}.ndjson`
    const { stdout: lines } = await goethe('export')
    await writeFile(
      file,
      lines
        .replace('"attempts":1', '"attempts":"\\u001b[2J"')
        .replace(/"error":"[^"]*"/, '"error":{"code":550}'),
    )
    data += '-copy'
    await goethe('import', file)
    expect(await list()).toHaveLength(2)
    const { stdout } = await goethe('dead-letters', 'mails-failed', '--text')
    expect(stdout).toMatch(/\[2J.*\{"code":550\}/)
    expect(stdout).not.toContain('\u001b')
  })

  test('gives some back, or all, once the user has confirmed it', async () => {
    const unasked = await goethe('dead-letters', 'mails-failed', '--replay')
    expect(unasked.code).toBe(2)
    expect(unasked.stderr).toContain("This gives 2 events back: 2 to mailer of topic 'mails'.")
    expect(unasked.stderr).toContain('pass --yes')
    expect(await handled()).toEqual([])
    expect(await list('--replay', '--yes', '--type', 'Invoice')).toMatchObject([{ count: 1 }])
    expect(await handled()).toEqual(['one'])
    expect(await list()).toMatchObject([{ payload: 'two' }])
    expect(await list('--replay', '--yes')).toMatchObject([{ count: 1, unknown: 0 }])
    expect(await handled()).toEqual(['two'])
    expect(await list()).toEqual([])
  })

  test('says that a topic does not exist', async () => {
    expect(await goethe('dead-letters', 'mail-failed')).toMatchObject({ code: 3 })
    expect(await goethe('dead-letters', 'mail-failed', '--replay')).toMatchObject({ code: 3 })
  })
})
