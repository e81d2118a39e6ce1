import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { onlyInAll } from '../../../core/tests-support/all-tests.js'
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

const goethe = (line: string, input = '', ...more: string[]) =>
  runGoethe([...line.split(' '), ...more, ...place], { input })
const stored = async (field: string) =>
  jsonLines((await goethe('read *')).stdout).map((event) => event[field])
const sales = 'import --delimiter , --topic sales --time-field day --tag-field cents'
const table = (month: number, ...days: (number | string)[]): string =>
  ['day,cents', ...days.map((day) => `2024-0${month}-0${day},${day}`), ''].join('\n')

describeEachLog(
  () => folder,
  (options) => (place = options),
  testOnEachLog,
)

function testOnEachLog(): void {
  test.for(['append', 'import --topic'])(
    '%s takes a bank statement, after a dry run',
    async (command) => {
      const statement =
        'Account;"17\nday;x;x\n27.10.24;2:30;rent\n27.10.24;2:30;salary\n1.7.24;0:30;books\n'
      const line = `${command} bank --skip-lines 2 --columns day,clock,text --data-field text --time-field day,clock --time-zone Europe/Berlin --newest-first --repeated-hour earlier`
      const run = (...more: string[]) =>
        goethe(line, statement, '--time-format', '%d.%m.%y %H:%M', ...more)
      const [earliest, latest] = ['2024-06-30T22:30:00.000Z', '2024-10-27T00:30:00.000Z']
      expect(JSON.parse((await run('--dry-run')).stdout)).toMatchObject({
        count: 3,
        earliest,
        latest,
      })
      expect((await run()).stderr).toMatch(/^2 rows have a time that .* show twice.*\n$/)
      expect(await stored('payload')).toEqual(['books', 'salary', 'rent'])
      expect(await stored('time')).toEqual([earliest, latest, latest])
    },
  )

  test('the printed command continues a second file, after a trim of the first', async () => {
    await goethe(sales, table(1, 1, 2, 3))
    const { stderr } = await goethe(`${sales} --add`, table(2, 4, 5, 'x', 7))
    await goethe('trim sales --before seq:4 --yes')
    const continued = await runGoethe(printedCommand(stderr)!, { input: table(2, 4, 5, 6, 7) })
    expect(JSON.parse(continued.stdout)).toMatchObject({ count: 2, skipped: 2 })
    expect(await stored('tags')).toEqual([4, 5, 6, 7].map((day) => [`cents:${day}`]))
  })

  test('an import keeps times before a deleted event', async () => {
    await goethe('append trial Faust')
    await goethe('delete trial --yes')
    expect(await goethe(sales, table(1, 1))).toMatchObject({ code: 0, stderr: '' })
    expect(await stored('time')).toEqual(['2024-01-01T00:00:00.000Z'])
  })

  test.for([
    ['{"to":"a","at":"2400-01-01"}', 'the time 2400-01-01'],
    ['{"to":"","at":"2024-01-02"}', 'an invalid topic'],
  ])('the row %s, which the log refuses, is named', async ([row, fault]) => {
    const { stderr } = await goethe(
      'import --topic-field to --time-field at',
      `{"to":"a","at":"2024-01-01"}\n${row}\n`,
    )
    expect(stderr).toContain(`Line 2 of standard input has ${fault}`)
  })
}

describe('--resume', () => {
  beforeEach(async () => void (await goethe(sales, table(2, 2, 3, 5, 6))))

  test.for([
    [table(1, 2), 1],
    [table(3, 2), 1],
    [table(2, 2, 4), 1],
    [table(2, 1, 3, 5, 6, 7), 2],
  ] as const)('takes only the new rows of the other input %j', async ([other, count]) => {
    expect(JSON.parse((await goethe(`${sales} --resume`, other)).stdout)).toMatchObject({ count })
    expect(await stored('sequence')).toHaveLength(4 + count)
  })

  test.for([
    'trim sales --before seq:3 --yes',
    'redact sales --tag cents:2 --reason asked --yes',
    'redact sales --tag cents:6 --reason asked --yes',
  ])('tells the inputs apart after %s', async (removal) => {
    expect(await goethe(removal)).toMatchObject({ code: 0 })
    const { stdout, stderr } = await goethe(`${sales} --resume`, table(2, 2, 3, 5, 6, 7))
    expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 4 })
    expect(stderr).toBe('')
    const other = await goethe(`${sales} --resume`, table(3, 2))
    expect(JSON.parse(other.stdout)).toMatchObject({ count: 1, skipped: 0 })
  })

  test('is needed after a trim of the first rows', async () => {
    await goethe('trim sales --before seq:3 --yes')
    expect((await goethe(sales, table(2, 2, 3, 5, 6))).stderr).toContain(
      'are trimmed, pass --resume',
    )
  })

  test('skips the rows of an emptied topic only with --allow-changed, and if they end like it', async () => {
    await goethe('trim sales --before end --yes')
    const resume = (more: string, ...days: number[]) =>
      goethe(`${sales} --resume${more}`, table(2, ...days))
    expect((await resume('', 2, 3, 5, 6, 7)).stderr).toContain('also pass --allow-changed')
    expect((await resume(' --allow-changed', 1, 2, 3, 4, 7)).code).toBe(1)
    const { stdout } = await resume(' --allow-changed', 2, 3, 5, 6, 7)
    expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 4 })
  })

  test.for(['Asia/Tokyo', 'America/Lima'])('refuses the other zone %s', async (zone) => {
    const { stderr } = await goethe(
      `${sales} --resume --time-zone ${zone}`,
      table(2, 2, 3, 5, 6, 7),
    )
    expect(stderr).toContain('Pass the same --time-format and --time-zone')
  })

  test('continues after a late event', async () => {
    await goethe(`${sales} --resume`, table(2, 2, 3, 5, 6, 4))
    const { stdout } = await goethe(`${sales} --resume`, table(2, 2, 3, 5, 6, 4, 7))
    expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 5 })
  })

  test('continues the copy of a log that has redacted its first event', async () => {
    const copy = async () =>
      runGoethe(['import', '--resume', '--data', join(folder, 'copy')], {
        input: (await goethe('export')).stdout,
      })
    await copy()
    await goethe(`${sales} --add`, table(3, 1))
    await goethe('redact sales --tag cents:2 --reason asked --yes')
    expect(JSON.parse((await copy()).stdout)).toMatchObject({ count: 1, skipped: 4 })
  })

  test('keeps times before an event that came in the meantime', async () => {
    await goethe('append other Faust')
    await goethe(`${sales} --resume`, table(2, 2, 3, 5, 6, 7))
    expect((await stored('time')).at(-1)).toBe('2024-02-07T00:00:00.000Z')
  })
})

test('a dry run lists the first 20 bad rows in their order, and creates no directory', async () => {
  const input = `${table(1, 2, 1)}${'short\nnever,1\n'.repeat(11)}2400-01-01,1\n2024-01-03,3\n`
  const { code, stdout, stderr } = await goethe(`${sales} --dry-run --text`, input)
  expect(stderr.match(/Line \d+/g)).toEqual(Array.from({ length: 20 }, (_, at) => `Line ${at + 4}`))
  expect(stderr).toContain('23 bad rows')
  expect(stdout).toContain('2024-01-02T00:00:00.000Z sales [cents:2] {"day":"2024-01-02"')
  expect(stdout).toContain('3 events to 1 topic, from 2024-01-01T00:00:00.000Z to 2024-01-03')
  expect([code, existsSync(place[1]!)]).toEqual([1, false])
})

test.for([
  ['append a Faust --dry-run', 'only with lines'],
  ['append a --time-zone UTC', 'Pass --time-field'],
  ['append a --time-field at --time-zone Berlin', 'not a known time zone'],
  ['append a --newest-first', '--newest-first needs the times'],
  ['append a --data-as-text', 'Pass --data-field'],
  ['append a --columns a,a', 'twice'],
  ['append a --columns a --format json', 'only with tables'],
] as const)('%s is refused before it creates a log', async ([line, message]) => {
  const { code, stderr } = await goethe(line)
  expect(stderr).toContain(message)
  expect([code, existsSync(place[1]!)]).toEqual([2, false])
})

test.for([
  ['--format csv', 'a,1\nx,y\n', '--skip-lines 1 and --columns'],
  ['--format csv', 'Faust,12\n', '--columns'],
  ['--format csv --time-field at', 'day,n\n1,2\n', 'The columns are day, n'],
  [
    '--delimiter , --skip-lines 1',
    'x\na,b\nshort\n',
    'Line 3 of standard input has 1 values for 2 columns: "short"',
  ],
  ['--time-field at --skip-lines 2', 'x\n\n{}\n', 'Line 3 '],
  ['--format json --skip-lines 2', 'x\n\n{,}\n', 'line 3 '],
  ['--format csv --allow-short-rows', 'id;name;note\n1;Meier, Anna\n', 'Pass --delimiter'],
  ['--skip-lines 3', 'x\ny\n', 'leaves nothing'],
] as const)('append %s explains what is wrong with %j', async ([options, input, message]) => {
  expect((await goethe(`append a ${options}`, input)).stderr).toContain(message)
})

test('--resume refuses another format, also if the first date means the same in both', async () => {
  const input = 'day,cents\n01/01/2022,1\n03/01/2022,2\n15/04/2022,3\n'
  await goethe(`${sales} --time-format %m/%d/%Y`, input)
  const { stderr } = await goethe(`${sales} --time-format %d/%m/%Y --resume`, input)
  expect(stderr).toContain('Pass the same --time-format')
})

test('only --allow-short-rows takes missing cells as empty', async () => {
  const input = 'a,b,c\n1,2\n'
  expect((await goethe('append a --delimiter ,', input)).stderr).toContain('--allow-short-rows')
  await goethe('append a --delimiter , --allow-short-rows', input)
  expect(await stored('payload')).toEqual(['{"a":"1","b":"2","c":""}'])
})

test('only --data-as-text stores a string without its quotation marks', async () => {
  const input = '{"log":"{\\"a\\": 1}"}\n{"log":"Faust"}\n'
  expect((await goethe('append a --data-field log', input)).stderr).toContain('--data-as-text')
  expect((await goethe('append a --data-field log --data-as-text', input)).stderr).toBe('')
  expect(await stored('payload')).toEqual(['"{\\"a\\": 1}"', '"Faust"', '{"a": 1}', 'Faust'])
})

test('append warns of a file whose rows it does not read', async () => {
  const file = join(folder, 'may.csv')
  await writeFile(file, table(5, 1))
  expect((await goethe('append a --lines june.csv --lines', '', file)).stderr).toContain(
    'june.csv is left out',
  )
  expect((await goethe('append a --format csv', '', file)).stderr).toContain('pass --lines')
  expect((await goethe('append a --format csv --file', '', file)).stderr).toContain('pass --lines')
  expect((await goethe('append a', '', file)).stderr).toBe('')
})

test('numbers in a list become tags with all their digits', async () => {
  await goethe('append a --tag-field n=list', '{"list":["a",12345678901234567891,1.50]}')
  expect(await stored('tags')).toEqual([['n:a', 'n:12345678901234567891', 'n:1.50']])
})

test.for([0xff, ...onlyInAll(0x01, 0x22)])(
  'import reads the export of 16 MiB of the byte %i',
  { timeout: 300_000 },
  async (byte) => {
    const file = join(folder, 'all.ndjson')
    await runGoethe(['append', 'scans', '--whole', ...place], {
      input: Buffer.alloc(2 ** 24, byte),
    })
    await goethe('export -o', '', file)
    place = ['--data', join(folder, 'copy')]
    expect(await goethe('import', '', file)).toMatchObject({ code: 0, stderr: '' })
    expect(JSON.parse((await goethe('describe scans')).stdout)).toMatchObject({ bytes: 2 ** 24 })
  },
)
