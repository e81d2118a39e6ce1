import { join } from 'node:path'
import { openStore } from '@goethe/server'
import { beforeEach, describe, expect, test } from 'vitest'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { manualClock } from '@goethe/core/testing'

let place: string[]

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  place = ['--data', join(folder, 'log')]
  return remove
})

const goethe = (line: string, input = '') => runGoethe([...line.split(' '), ...place], { input })
const stored = async (field: string) =>
  jsonLines((await goethe('read *')).stdout).map((event) => event[field])
const clocks = async () =>
  (await stored('time')).map((time) => String(time).slice(11, 16)).join(' ')
const table = (header: string, rows: readonly string[]): string => [header, ...rows, ''].join('\n')

const berlin = '--delimiter , --time-field at --time-zone Europe/Berlin'
const night = (times: string): string[] => times.split(' ').map((time) => `2023-10-29 ${time}`)
const halfHours = night('01:30 02:00 02:30 02:00 02:30 03:00')
const halfHoursInUtc = '23:30 00:00 00:30 01:00 01:30 02:00'

describe.each([
  {
    options: '--time-field at --time-zone Europe/Berlin --array-field Records',
    missing: '--array-field Records',
    inputOf: (times: string[]) =>
      JSON.stringify({ Others: [{}], Records: times.map((at) => ({ at })) }),
  },
  {
    options: `${berlin} --comment #`,
    missing: "--comment '#'",
    inputOf: (times: string[]) =>
      table(
        'at,n',
        times.flatMap((at) => ['#Version: 1', `${at},1`]),
      ),
  },
  {
    options: `${berlin} --skip-footer 1`,
    missing: '--skip-footer',
    inputOf: (times: string[]) => table('at,n', [...times.map((at) => `${at},1`), '(6 rows)']),
  },
  {
    options: `${berlin} --literal-quotes`,
    missing: '--literal-quotes',
    inputOf: (times: string[]) =>
      table(
        'at,agent',
        times.map((at) => `${at},"Mozilla`),
      ),
  },
])('$missing with --repeated-hour', ({ options, missing, inputOf }) => {
  const line = `${options} --repeated-hour order`

  test('the error names the option, and a dry run takes it', async () => {
    const without = line.replace(/ --((array-field|comment|skip-footer) \S+|literal-quotes)/, '')
    expect(
      (await goethe(`import --topic a ${without} --dry-run`, inputOf(halfHours))).stderr,
    ).toContain(missing)
    const { stdout } = await goethe(`import --topic a ${line} --dry-run`, inputOf(halfHours))
    expect(JSON.parse(stdout)).toMatchObject({ count: 6, badRows: 0 })
  })

  test.for([
    ['import --topic a', '--resume'],
    ['import --topic a --add', '--resume-after'],
    ['append a', '--skip'],
  ])('%s continues with %s in the second hour', async ([command, option]) => {
    const broken = halfHours.map((time, at) => (at === 4 ? 'never' : time))
    const words = printedCommand((await goethe(`${command} ${line}`, inputOf(broken))).stderr)!
    expect(words).toContain(option)
    expect(
      JSON.parse((await runGoethe(words, { input: inputOf(halfHours) })).stdout),
    ).toMatchObject({ count: 2 })
    expect(await clocks()).toBe(halfHoursInUtc)
  })
})

describe('the repeated hour', () => {
  const load = (times: string[], more = '') =>
    goethe(
      `import --topic a ${berlin} ${more}`.trim(),
      table(
        'at,n',
        times.map((at) => `${at},1`),
      ),
    )

  test('the error names the option with which the import continues', async () => {
    expect((await load(halfHours)).stderr).toMatch(
      /goethe: Line 3 .*\n.*\n +--repeated-hour order .*\n.*series .*\n.*pairs .*\n.*earlier .*\n.*later .*\n.*0\.14.*whole hour.*hour earlier.*stopped.*hour order/,
    )
    await load(halfHours, '--resume --repeated-hour order')
    expect(await clocks()).toBe(halfHoursInUtc)
  })

  test.for([
    ['order', '02:10 02:10 02:05 02:05 03:00', '00:10 00:10 01:05 01:05 02:00'],
    ['order', '02:10 02:20', '00:10 00:20'],
    ['order', '02:40+02:00 02:10 02:10', '00:40 01:10 01:10'],
    ['order', '01:00 02:10 03:00', '23:00 00:10 02:00'],
    ['earlier', '03:00 01:30 02:30 02:00', '02:00 23:30 00:30 00:00'],
    ['pairs', '02:00 02:00 02:15 02:15', '00:00 01:00 00:15 01:15'],
    ['later', '02:00 02:30 03:00', '01:00 01:30 02:00'],
    ['series', '01:00 02:00 02:00 03:00', '23:00 00:00 01:00 02:00'],
    ['order --newest-first', '03:00 02:10 02:40 01:50', '23:50 00:40 01:10 02:00'],
    ['series --newest-first', '02:00 02:00', '00:00 01:00'],
  ])('%s reads %s', async ([rule, times, expected]) => {
    await load(night(times!), `--repeated-hour ${rule}`)
    expect(await clocks()).toBe(expected)
  })

  test('each topic is a series of its own', async () => {
    const rows = ['a', 'b', 'a', 'b'].map((meter) => `2023-10-29 02:00,${meter}`)
    await goethe(
      `import --topic-field meter ${berlin} --repeated-hour series`,
      table('at,meter', [...rows, '2023-10-29 03:00,a']),
    )
    expect(await clocks()).toBe('00:00 00:00 01:00 01:00 02:00')
  })

  test.for([
    ['order --sort', '02:30 02:20 02:10', '--newest-first'],
    ['series', '02:00 02:00 02:00', '--repeated-hour order'],
  ])('%s refuses a third pass', async ([rule, times, advice]) => {
    const { code, stderr } = await load(night(times!), `--repeated-hour ${rule}`)
    expect(stderr).toMatch(new RegExp(`Line 4 .* in order with the rows above.*\n.*${advice}`))
    expect(stderr).toContain('pass --repeated-hour earlier')
    expect(code).toBe(1)
  })

  test.for(['--dry-run', '--dry-run --repeated-hour order'])(
    '%s proposes series for hourly rows',
    async (more) => {
      expect((await load(night('02:00 02:00'), more)).stderr).toContain('--repeated-hour series')
    },
  )
})

test.for(['', ' --format csv'])(
  'the error for a log without a header names the options that it needs%s',
  async (more) => {
    const line = `import --topic a --time-field day,clock --comment #${more}`
    const log = '#Fields: day clock page\n2024-03-01 12:00:00 /a\n2024-03-01 12:00:01 /b\n'
    const { stderr } = await goethe(line, log)
    expect(stderr).toContain('--delimiter')
    expect(stderr).toContain('--columns')
  },
)

describe('a note', () => {
  test.for(['', ' --dry-run'])('tells once that import%s takes the present', async (more) => {
    const { code, stderr } = await goethe(`import --topic a${more}`, 'Faust\nEgmont\n')
    expect(stderr).toMatch(/^Line 1 .* gets the present time.*--time-field\n$/)
    expect(code).toBe(0)
  })

  test.for([
    ['1 2 2', true],
    ['2 2 1', false],
    ['1 2 3', false],
  ] as const)('about --newest-first comes for the days %s: %s', async ([days, hasNote]) => {
    const rows = days.split(' ').map((day) => `2024-03-0${day}`)
    const { stderr } = await goethe(
      'import --topic a --delimiter , --time-field at --newest-first',
      table('at', rows),
    )
    expect(stderr.includes('pass --sort instead')).toBe(hasNote)
  })
})

describe('--resume', () => {
  const load = (more: string, ...rows: string[]) =>
    goethe(
      `import --topic a --delimiter , ${more}`,
      table(
        'at,name',
        rows.map((row) => `2024-03-0${row}`),
      ),
    )

  test.for(['', ' --data-field name'])('notices a missing zone with%s', async (more) => {
    await load(`--time-field at --time-zone -05:00${more}`, '1,Ann', '2,Bob')
    const result = await load(`--time-field at --resume${more}`, '1,Ann', '2,Bob', '3,Cy')
    expect(result.stderr.match(/Pass the same --time-format and --time-zone/g)).toHaveLength(1)
    expect(result.code).toBe(1)
  })

  test.for(['', ' --time-field at'])(
    'with%s names the way past a tag that 0.11 did not find',
    async (time) => {
      const rows = [1, 2, 3].map((day) => `{"at":"2024-03-0${day}","labels":{"app.name":"shop"}}\n`)
      const command = `import - --topic a${time} --resume`
      await goethe(command, rows.slice(0, 2).join(''))
      const refused = await goethe(`${command} --tag-field app=labels.app.name`, rows.join(''))
      expect([refused.code, refused.stderr]).toEqual([
        1,
        expect.stringMatching(/leave\s+out\s+the\s+option/),
      ])
      await goethe(command, rows.join(''))
      expect(await stored('sequence')).toEqual([1, 2, 3])
    },
  )

  test.for([
    ['', '{"at":"2024-03-01","name":"Ann"}'],
    [' --data-field name', 'Ann'],
  ] as const)(
    'with%s takes a row that 0.13 has given the next free id',
    async ([more, payload]) => {
      const log = await openStore(place[1]!, { clock: manualClock(new Date('2024-03-02')) })
      await log.append('b', 'later')
      await log.append('a', payload)
      await log.close()
      const options = `--time-field at --resume${more}`
      if (more !== '') {
        expect((await load(options, '1,Ann', '3,Bob')).stderr).toContain('--allow-changed')
        await load(`${options} --allow-changed`, '1,Ann', '3,Bob')
      }
      expect(await load(options, '1,Ann', '3,Bob', '4,Cy')).toMatchObject({ code: 0, stderr: '' })
      expect(await stored('topic')).toEqual(['b', 'a', 'a', 'a'])
    },
  )

  test.for([
    ['--resume', '1,gone 2,Bob 3,Cy'],
    ['--resume-after 0', '1,gone 2,gone 3,Cy'],
    ['--resume --time-field at', '1,gone 2,Bob 3,gone'],
  ])('%s takes the edited rows %s only with --allow-changed', async ([options, edited]) => {
    await load(options!, '1,Ann', '2,Bob', '3,Cy')
    const rows = [...edited!.split(' '), '4,Di']
    const { stderr } = await load(options!, ...rows)
    expect(stderr).toContain('--allow-changed')
    expect(stderr).not.toContain('whole input')
    for (const more of [' --dry-run', '']) {
      const result = await load(`${options} --allow-changed${more}`, ...rows)
      expect(JSON.parse(result.stdout)).toMatchObject({ count: 1, skipped: 3 })
      expect(result.stderr).toMatch(edited!.endsWith('gone') ? /skipped as an edited row/ : /^$/)
    }
  })

  test.for([
    ['--resume', '2,Bob 3,Cy 4,Di 5,Ed'],
    ['--resume', '7,Ed'],
  ])('%s --allow-changed refuses the shifted rows %s', async ([options, rows]) => {
    await load(options!, '1,Ann', '2,Bob', '3,Cy')
    const { code, stderr } = await load(`${options} --allow-changed`, ...rows!.split(' '))
    expect(stderr).toContain('import only the new ones')
    expect([code, (await stored('id')).length]).toEqual([1, 3])
  })

  test.for(['2,Bob 3,Cy 4,Di', '1,Ann 2,Bob 4,Di', '4,Di'])(
    'finds the new one among the rows %s by their times',
    async (rows) => {
      await load('--time-field at', '1,Ann', '2,Bob', '3,Cy')
      await load('--time-field at --resume', ...rows.split(' '))
      expect(await stored('sequence')).toEqual([1, 2, 3, 4])
    },
  )

  test('skips an edited row between two that are the same, with --allow-changed', async () => {
    await load('--time-field at', '1,Ann', '2,Bob', '3,Cy')
    const { stdout } = await load(
      '--time-field at --resume --allow-changed',
      '1,Ann',
      '2,gone',
      '3,Cy',
      '4,Di',
    )
    expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 3 })
  })
})

test.for([
  ['{"a":{"b.c":"x"}}', 'x'],
  ['{"a":{},"a.b":{"c":"x"}}', 'x'],
  ['{"a":{"b.c":"y","b":{"c":"x"}}}', 'y'],
])('a path names the field in %s', async ([line, cell]) => {
  await goethe('append a --type-field a.b.c', line)
  expect((await goethe('read a --format csv --fields type,data.a.b.c')).stdout).toContain(
    `\nx,${cell}\n`,
  )
})

test.for([
  ['append a --array-field b --format csv', 'only with JSON'],
  ['append a Faust --comment #', 'only with lines'],
  ['append a Faust --literal-quotes', 'only with lines'],
  ['append a --literal-quotes', 'Pass --delimiter'],
  ['append a --comment=\t', 'first characters'],
  ['append a --time-field at --repeated-hour order', 'Pass --time-zone'],
  ['import --topic a --allow-changed', 'needs --resume'],
  ['read a --time-zone +25:00', 'must be a zone'],
  ['read a --time-zone BST', 'several offsets'],
  ['append a --time-field at --time-zone BST', 'several offsets'],
])('%s is wrong usage', async ([line, message]) => {
  expect(await goethe(line!)).toMatchObject({ code: 2, stderr: expect.stringContaining(message!) })
})
