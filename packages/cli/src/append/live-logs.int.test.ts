import { join } from 'node:path'
import type { EventLog } from '@goethe/core'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { TestServer, memoryLog } from '../../../client/tests-support/test-server.js'
import { describeEachLog } from '../../tests-support/each-log.js'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let folder: string
let place: string[]

beforeEach(async () => {
  const temporary = await temporaryFolder()
  folder = temporary.folder
  place = ['--data', join(folder, 'log')]
  return temporary.remove
})

/** In these tests, `3b` is a row of 3 March 2024 with the text b. */
const rowOf = ([day, text]: string): string => `{"at":"2024-03-0${day}","text":"${text}"}`
const linesOf = (rows: string): string => rows.split(' ').map(rowOf).join('\n')
const goethe = (line: string, input = '') => runGoethe([...line.split(' '), ...place], { input })
const load = (rows: string, more = '') =>
  goethe(`import --topic scans --time-field at ${more}`.trim(), linesOf(rows))

async function stored(more = ''): Promise<string> {
  const events = jsonLines((await goethe(`read scans ${more}`.trim())).stdout)
  const texts = events.map(({ time, payload }) => {
    if (!String(payload).startsWith('{')) return String(payload)
    return String(time)[9]! + (JSON.parse(String(payload)) as { text: string }).text
  })
  return texts.join(' ')
}

describeEachLog(
  () => folder,
  (options) => (place = options),
  () => {
    beforeEach(async () => void (await goethe('append scans live')))

    test('rows in any order keep their times in a topic that is in use, and only once', async () => {
      expect(await load('3a 1b 3a 2c')).toMatchObject({ code: 0, stderr: '' })
      await goethe('append scans --time-field at', linesOf('2d'))
      expect(await stored('--since 2024-03-02 --until 2025-01')).toBe('2c 2d 3a 3a')
      expect(await load('3a 1b 3a 2c')).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/Line 1 .* already imported, as event #2.*--resume.*--add/s),
      })
      expect(await stored()).toBe('live 3a 1b 3a 2c 2d')
    })

    test('the printed command and --resume continue between live events', async () => {
      const words = printedCommand((await load('3a 1b xx')).stderr)!
      await goethe('append scans live')
      await runGoethe(words, { input: linesOf('3a 1b 3a') })
      await goethe('append scans --time-field at', linesOf('3z'))
      const { stdout } = await load('3a 1b 3a 3a 2c', '--resume')
      expect(JSON.parse(stdout)).toMatchObject({ count: 2, skipped: 3 })
      expect(await stored()).toBe('live 3a 1b live 3a 3z 3a 2c')
    })

    test.for([
      ['export', 'import'],
      ['read scans', 'import --format events'],
      ['read scans --format csv', 'import --format csv --topic-field topic --time-field time'],
    ] as const)('%s into %s keeps the times', async ([from, to]) => {
      await load('3a 1b')
      const times = async () =>
        jsonLines((await goethe('read scans')).stdout).map((one) => one['time'])
      const [expected, { stdout }] = [await times(), await goethe(from)]
      place = ['--data', join(folder, 'copy')]
      expect(await goethe(to, stdout)).toMatchObject({ code: 0 })
      expect(await times()).toEqual(expected)
    })

    test('a trim by time removes what it has announced', async () => {
      await goethe('trim scans --before end --yes')
      await load('1a 2b 5c 1d', '--add')
      const trim = async (more: string): Promise<unknown> =>
        JSON.parse((await goethe(`trim scans --before 2024-03-04 ${more}`)).stdout)
      expect(await trim('--dry-run')).toMatchObject({ wouldRemove: 2 })
      expect(await trim('--yes')).toMatchObject({ count: 2 })
      expect(await stored()).toBe('5c 1d')
    })

    test('a seek and a tail go by the times, and a consumer by the order of the log', async () => {
      await load('5a 1b 3c')
      const seek = async (more: string): Promise<unknown> =>
        JSON.parse((await goethe(`seek scans 2024-03-02 ${more}`.trim())).stdout)
      expect(await seek('')).toMatchObject({ sequence: 4 })
      expect(await seek('--consumer mail')).toMatchObject({ next: { sequence: 1 } })
      expect(await stored('--until 2025-01 --tail 2')).toBe('3c 5a')
      expect(await stored('--since 2024-01 --to 2024-03-04 --tail 1')).toBe('3c')
      expect(await stored('--until 2025-01 --tail 2 --follow')).toBe('1b 3c')
    })
  },
)

test('a deletion names the oldest and the youngest time, and a retention counts from the receipt', async () => {
  await goethe('append other live')
  await load('2a 5b 1c 3d')
  expect((await goethe('delete scans')).stderr).toContain('2024-03-01T00:00:00Z to 2024-03-05')
  expect((await goethe('retention scans --age 1d')).code).toBe(0)
})

test('a retention says that it redacts the old events behind a younger one', async () => {
  await goethe('append scans live')
  await load('2a')
  expect((await goethe('retention scans --age 30d')).stderr).toContain('retention redacts them')
})

test('--allow-late is refused before a log is opened, and no help names it', async () => {
  expect(await load('1a', '--allow-late')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Leave it out'),
  })
  expect((await goethe('import --help')).stdout).not.toContain('--allow-late')
})

describe('a second import', () => {
  beforeEach(async () => {
    await goethe('append scans live')
    await load('2a 1b')
  })

  test('takes other rows with the same times', async () => {
    expect(await load('2c 1d')).toMatchObject({ code: 0 })
    expect(await stored()).toBe('live 2a 1b 2c 1d')
  })

  test('stops at a later row that the log has, and takes it with --add', async () => {
    const { stderr } = await load('3c 2a')
    expect(stderr).toMatch(/Line 2 of standard input is already imported.*also give it --add/s)
    await runGoethe([...printedCommand(stderr)!, '--add'], { input: linesOf('3c 2a') })
    expect(await stored()).toBe('live 2a 1b 3c 2a')
  })

  test.for(['--time-zone Asia/Tokyo', '--tag-field text'])(
    'does not double the rows with %s',
    async (other) => {
      for (const more of [other, `${other} --resume`])
        expect(await load('2a 1b', more)).toMatchObject({ code: 1 })
      expect(await stored()).toBe('live 2a 1b')
    },
  )

  test('takes the new rows at the top of a file with --resume', async () => {
    await load('4d 3c 2a 1b', '--resume')
    expect(await stored()).toBe('live 2a 1b 4d 3c')
  })
})

describe.for(['seq:3', 'end'])('after a trim before %s', (before) => {
  let remaining: string

  beforeEach(async () => {
    await goethe('append other live')
    await load('1a 2b 3c')
    await goethe(`trim scans --before ${before} --yes`)
    remaining = await stored()
  })

  test('rows that may be trimmed need --add', async () => {
    const { code, stderr } = await load('1a 2b 3c')
    expect([code, stderr]).toEqual([
      1,
      expect.stringMatching(/A trim has removed.*--resume --add/s),
    ])
    expect(await stored()).toBe(remaining)
    expect(JSON.parse((await load('4d', '--add')).stdout)).toMatchObject({ count: 1 })
  })

  test.for([[], ['--resume']])('later rows are new, with %j', async (flags) => {
    await load('4d 5e', ...flags)
    expect(await stored()).toBe(`${remaining} 4d 5e`.trim())
  })

  test('--resume neither drops nor appends them on a guess', async () => {
    const { code, stderr } = await load('2d 5e 6f 7g', '--resume')
    expect([code, stderr]).toEqual([1, expect.stringContaining('--resume --add')])
    expect(await stored()).toBe(remaining)
  })
})

test.for([
  ['seq:2', ''],
  ['end', ''],
  ['seq:2', '--resume'],
  ['end', '--resume'],
])('later rows are new after a trim before %s, with the options "%s"', async ([before, more]) => {
  await load('1a 2b')
  await goethe(`trim scans --before ${before} --yes`)
  expect(JSON.parse((await load('4d 3c', more)).stdout)).toMatchObject({ count: 2, skipped: 0 })
})

test.for(['', '--resume', `--resume-after ${2n ** 62n}`])(
  'a trimmed row behind a new one stops an import with the options "%s"',
  async (more) => {
    await load('1a 2b')
    await goethe('trim scans --before seq:2 --yes')
    expect((await load('3c 1a', more)).stderr).toContain('whether it has imported Line 2')
    expect(await stored()).not.toContain('1a')
  },
)

test('the advice after a row that may be trimmed doubles no row', async () => {
  await load('1a 2b')
  await goethe('trim scans --before seq:2 --yes')
  await load('3c')
  expect((await load('1d 3c')).stderr).toContain('--resume --add')
  expect(JSON.parse((await load('1d 3c', '--resume --add')).stdout)).toMatchObject({
    count: 1,
    skipped: 1,
  })
})

test('an export may begin with a record of the log', async () => {
  const log = await memoryLog()
  const server = await TestServer.start(log)
  onTestFinished(() => server.stop().then(() => log.close()))
  await log.append(
    '.stream/chat',
    { type: 'goethe.stream.created', payload: '{}' },
    { keepRecords: true },
  )
  const { stdout } = await runGoethe(['export', '--server', server.address])
  const copy = await memoryLog()
  const target = await TestServer.start(copy)
  onTestFinished(() => target.stop().then(() => copy.close()))
  place = ['--server', target.address]
  expect(await goethe('import', stdout)).toMatchObject({ code: 0, stderr: '' })
})

describe('--resume asks, and --resume --add goes on,', () => {
  async function expectDoubt(rows: string): Promise<void> {
    const { code, stderr } = await load(rows, '--resume')
    expect([code, stderr]).toEqual([1, expect.stringContaining('--resume --add')])
    expect(await load(rows, '--resume --add')).toMatchObject({ code: 0 })
  }

  test('if the first other event has the time of the next row', async () => {
    await load('1a')
    await goethe('append scans --time-field at', linesOf('2z'))
    await expectDoubt('1a 2b 3c')
    expect(await stored()).toBe('1a 2z 2b 3c')
  })

  test('if the trimmed events may be rows', async () => {
    await goethe('append scans one two three')
    await goethe('trim scans --before seq:3 --yes')
    await expectDoubt('1a 2b 3c')
    expect(await stored()).toBe('three 1a 2b 3c')
  })

  test('if the source has replaced a row in the middle', async () => {
    await load('1a 2b 3c')
    await expectDoubt('1a 2x 3c 4d')
    expect(await stored()).toBe('1a 2b 3c 2x 4d')
  })

  test('if the source has put a row between two of the same time', async () => {
    await load('1a 2b 2c')
    await expectDoubt('1a 2x 2b 2c')
    expect(await stored()).toBe('1a 2b 2c 2x')
  })
})

describe('while others append to the topic', () => {
  let log: EventLog
  const manyRows = Array.from({ length: 6000 }, (_, at) => {
    return `{"at":${1_700_000_000 + ((at * 7919) % 3000) * 600},"n":${at % 2}}`
  })
  const loadMany = (count: number, more = '') =>
    goethe(
      `import --topic scans --time-field at ${more}`.trim(),
      manyRows.slice(0, count).join('\n'),
    )

  beforeEach(async () => {
    log = await memoryLog()
    const server = await TestServer.start(log)
    place = ['--server', server.address]
    onTestFinished(() => server.stop().then(() => log.close()))
  })

  /** The server passes a batch with one entry to `append`. */
  function beforeEachBatch(other: (append: EventLog['append']) => Promise<unknown>): void {
    const [append, appendAll] = [log.append.bind(log), log.appendAll.bind(log)]
    log.append = (...given) => other(append).then(() => append(...given))
    log.appendAll = (...given) => other(append).then(() => appendAll(...given))
  }

  test('a large shuffled import goes on, and continues exactly', { timeout: 60_000 }, async () => {
    beforeEachBatch((append) => append('scans', 'live'))
    expect(await loadMany(5500)).toMatchObject({ code: 0 })
    expect(JSON.parse((await loadMany(6000, '--resume')).stdout)).toMatchObject({ skipped: 5500 })
    const texts = (await log.read('scans').toArray()).map((event) => event.text())
    expect(texts.filter((text) => text !== 'live')).toEqual(manyRows)
  })

  test('it stops if they append its own rows', async () => {
    const options = { time: '2024-03-01', idempotencyKey: 'once' }
    beforeEachBatch((append) => append('scans', rowOf('1a'), options))
    expect(await load('1a 2b')).toMatchObject({ code: 4 })
    expect(await stored()).toBe('1a')
  })

  test('it stops if its rows have no times', async () => {
    beforeEachBatch((append) => append('scans', 'live'))
    expect(await goethe('import --topic scans', 'Faust')).toMatchObject({ code: 4 })
  })
})
