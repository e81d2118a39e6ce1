import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { openSharedLog } from '@goethe/shared'
import { beforeEach, describe, expect, test } from 'vitest'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let folder: string

beforeEach(async () => {
  const made = await temporaryFolder()
  folder = made.folder
  return made.remove
})

/** `@name` is a file of the test. */
const pathOf = (word: string): string => (word[0] === '@' ? join(folder, word.slice(1)) : word)
const goethe = (line: string, input = '') =>
  runGoethe(`${line} --data @log`.split(' ').map(pathOf), { input })
const write = (name: string, text: string | Buffer) => writeFile(pathOf(name), text)
const textOf = (name: string) => readFile(pathOf(name), 'utf8')
const events = async () => jsonLines((await goethe('read *')).stdout)
const rows = async () =>
  (await events()).map(({ payload }) => JSON.parse(String(payload)) as Record<string, string>)
const numbers = async () => (await rows()).map(({ n }) => n).join(' ')
const lines = (...texts: string[]): string => [...texts, ''].join('\n')

const commands = ['import @in --topic a', 'append a --lines @in']
const day = (n: string): string => `2024-03-0${n}`

/** Each input has a row for each number. `stop` is damage that ends the command. */
describe.each([
  {
    options: '--format csv --tag-field x=label_1 --tag-field x=label_2',
    inputOf: (all: string[]) =>
      lines('at,label,n,label', ...all.map((n) => (n === 'stop' ? '"' : `${day(n)},a,${n},b`))),
  },
  ...['--skip-bad-rows', '--bad-rows-file @bad'].map((option) => ({
    options: `--format csv ${option}`,
    inputOf: (all: string[]) =>
      lines(
        'at,n',
        ...all.map((n) => (n === 'stop' ? '"' : `never,0\n${day(n)},${n}\nshort\n2500-01-01,0`)),
      ),
  })),
  {
    options: '--array-field list --allow-missing-array',
    inputOf: (all: string[]) =>
      lines(
        ...all.map((n) =>
          n === 'stop' ? '?' : `{"list":null} ${JSON.stringify({ list: [{ at: day(n), n }] })} {}`,
        ),
      ),
  },
])('$options', ({ options, inputOf }) => {
  const line = `--time-field at ${options}`

  test.for(commands)('%s takes --dry-run and --sort', async (command) => {
    await write('@in', inputOf(['2', '3', '1']))
    const { code, stdout } = await goethe(`${command} ${line} --sort --dry-run`)
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { count: 3, badRows: 0 }])
    expect(['@log', '@bad'].map(pathOf).filter(existsSync)).toEqual([])
    expect((await goethe(`${command} ${line} --sort`)).code).toBe(0)
    expect(await numbers()).toBe('1 2 3')
  })

  test.for([
    ['import @in --topic a', '--resume'],
    ['import @in --topic a --add', '--resume-after'],
    ['append a --lines @in', '--skip'],
  ])('%s continues twice with %s', async ([command, option]) => {
    await write('@in', inputOf(['1', '2', 'stop']))
    const first = printedCommand((await goethe(`${command} ${line}`)).stderr)!
    expect(first).toContain(option)
    await write('@in', inputOf(['1', '2', '3', 'stop']))
    const second = printedCommand((await runGoethe(first)).stderr)!
    await write('@in', inputOf(['1', '2', '3', '4']))
    expect((await runGoethe(second)).code).toBe(0)
    expect(await numbers()).toBe('1 2 3 4')
    if (!options.includes('@bad')) return
    expect(await textOf('@bad')).toBe(`at,n\n${'never,0\nshort\n2500-01-01,0\n'.repeat(4)}`)
    expect(existsSync(pathOf('@bad.old'))).toBe(false)
  })

  test('a sorted import continues with --resume', async () => {
    await write('@in', inputOf(['2', '1']))
    await goethe(`import @in --topic a ${line} --sort`)
    await write('@in', inputOf(['3', '2', '1']))
    const { stdout } = await goethe(`import @in --topic a ${line} --sort --resume`)
    expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 2 })
    expect(await numbers()).toBe('1 2 3')
  })
})

describe('repeated column names', () => {
  const issues = lines('at,L,L,L_2,L', '2024-03-01,a,b,c,d')

  test('each value gets a name of its own, and a note says so', async () => {
    const { stderr } = await goethe('append a --format csv', issues)
    expect(stderr).toContain('the repeats get numbers: "_L_2" to "L_3"')
    expect(await rows()).toEqual([{ at: '2024-03-01', L: 'a', _L_2: 'b', L_2: 'c', L_3: 'd' }])
  })

  test.for([
    '--topic-field L',
    '--time-field L',
    '--time-field at,L',
    '--data-field L',
    '--type-field L',
    '--tag-field x=L',
    '--meta-field L --skip-bad-rows',
    '--data-field at --meta-field L',
  ])('%s is refused with the names to choose from', async (option) => {
    expect(await goethe(`append a --format csv ${option}`, issues)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('columns: L_1, _L_2, L_3\n'),
    })
  })

  test('the same options read files with different numbers of repeats', async () => {
    await write('@1.csv', lines('L', 'a'))
    await write('@2.csv', lines('L,L,L', 'b,c,d'))
    await write('@3.csv', lines('L,L', 'e,f'))
    const options = '--topic-field L_1 --tag-field x=L_2 --tag-field x=L_3'
    await goethe(`import @1.csv @2.csv @3.csv ${options}`)
    expect((await events()).map(({ topic, tags, payload }) => [topic, tags, payload])).toEqual([
      ['a', undefined, '{"L":"a"}'],
      ['b', ['x:c', 'x:d'], '{"L":"b","L_2":"c","L_3":"d"}'],
      ['e', ['x:f'], '{"L":"e","L_2":"f"}'],
    ])
  })

  test('a table without the column of the topic keeps the fallback, and a note says so', async () => {
    const line = 'import --format csv --topic other --topic-field L_1'
    const { stderr } = await goethe(line, lines('L', 'a', 'b'))
    expect(stderr.match(/has no column 'L_1'/g)).toHaveLength(1)
    expect((await goethe(line, lines('L,L', 'c,d'))).stderr).not.toContain('has no column')
    expect((await events()).map(({ topic }) => topic)).toEqual(['other', 'other', 'c'])
  })

  test.for([
    ['a.b_1', lines('a.b,a', 'wrong,"{""b_1"":""right""}"')],
    ['a_1.b.c', lines('a,a_1.b', '"{""b"":{""c"":""wrong""}}","{""c"":""right""}"')],
  ])('the path %s keeps the column with which it begins', async ([path, input]) => {
    await goethe(`append a --format csv --data-field ${path} --type-field ${path}`, input)
    expect(await events()).toMatchObject([{ payload: '"right"', type: 'right' }])
  })

  test.for([
    ['L', '--tag-field L_2'],
    ['L_1', '--tag-field L_1 --tag-field L_2'],
  ])('a table with only %s still refuses %s', async ([header, options]) => {
    const { stderr } = await goethe(`append a --format csv ${options}`, lines(header!, 'a'))
    expect(stderr).toContain("has no column 'L_2'")
  })

  test('each of these names means its column', async () => {
    const options = '--data-field L_1 --type-field _L_2 --tag-field L_2 --meta-field L_3'
    await goethe(`append a --format csv ${options}`, issues)
    expect(await events()).toMatchObject([
      { payload: 'a', type: 'b', tags: ['L_2:c'], metadata: { L_3: 'd' } },
    ])
  })
})

describe('--skip-bad-rows', () => {
  const table = '--format csv --time-field at'

  test.for(['never,2', 'short', '2500-01-01,2'])('the error for %j names it', async (row) => {
    const input = lines('at,n', '2024-03-01,1', row)
    for (const command of ['append a --dry-run', 'append a', 'import --topic b']) {
      expect(await goethe(`${command} ${table}`, input)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('pass --skip-bad-rows'),
      })
    }
  })

  test.for(commands)('%s says how many rows it has left out, and why', async (command) => {
    const many = Array<string>(25).fill('never,0')
    await write('@in', lines('at,n', '2024-03-01,1', ...many, '2024-03-02,2,3', '2024-03-03,3'))
    const { code, stdout, stderr } = await goethe(`${command} ${table} --skip-bad-rows`)
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { count: 2, leftOut: 26 }])
    expect(stderr).toContain(
      '26 of 28 rows: 25 with no valid time, 1 with the wrong number of values',
    )
    expect(stderr.match(/^Left out: Line \d+/gm)).toHaveLength(21)
    expect(stderr).toContain('Left out: Line 28 ')
  })

  test.for([...commands, 'append a --lines @in --dry-run'])(
    '%s fails if no row is good, and can then run again',
    async (command) => {
      await write('@in', lines('at,n', '24.03.2024,1', 'never,2'))
      const line = `${command} ${table} --bad-rows-file @bad`
      expect(await goethe(line)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('No row of the input is good'),
      })
      expect((await goethe(`${line} --time-format %d.%m.%Y`)).code).toBe(0)
    },
  )

  test.for([
    ['an open quotation mark', '2024-03-03,"3\n2024-03-04,4'],
    ['a mark that closes within a value', '2024-03-03,"3\n2024-03-04,4" x'],
    ['joined rows with too many values', '2024-03-03,"3\n2024-03-04",4'],
    ['joined rows without a time', '"2024-03-03,3\n2024-03-04",4'],
    ['joined rows with a quoted delimiter', '"2024-03-03,3\n2024-03-04","4,5"'],
  ])('it stops at %s, whose error does not propose it', async ([, damage]) => {
    const input = lines('at,n', '2024-03-02,2', damage!, '2024-03-05,5')
    const line = `import --topic a ${table} --delimiter ,`
    expect((await goethe(`${line} --dry-run`, input)).stderr).not.toContain('--skip-bad-rows')
    expect((await goethe(`${line} --skip-bad-rows --dry-run`, input)).code).toBe(1)
    expect((await goethe(`${line} --skip-bad-rows`, input)).code).toBe(1)
    expect(await numbers()).toBe('2')
  })

  test.for([
    ['a corrected time', ['2024-03-01,1', '2024-03-02', '2024-03-03,3'], '', 1],
    ['a completed row', ['2024-03-01,1', '2024-03-02,2', 'never,3'], '', 0],
    ['a removed row', ['2024-03-01,1', '2024-03-02'], '', 1],
    ['another option', ['2024-03-01,1', '2024-03-02', 'never,3'], '--allow-short-rows', 0],
  ] as const)(
    'a continued append refuses %s in its stored part',
    async ([, changed, option, n]) => {
      const before = ['at,n', '2024-03-01,1', '2024-03-02', 'never,3', '2024-03-04,4']
      await write('@in', lines(...before, '"'))
      const line = `append a --lines @in ${table} --delimiter , --skip-bad-rows`
      const command = printedCommand((await goethe(line)).stderr)!
      await write('@in', lines('at,n', ...changed, '2024-03-04,4', '2024-03-05,5'))
      expect(await runGoethe(option ? [...command, option] : command)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(`2 bad rows, but that part of the input now has ${n},`),
      })
      await write('@in', lines(...before, '2024-03-05,5'))
      expect((await runGoethe(command)).code).toBe(0)
      expect(await numbers()).toBe('1 4 5')
    },
  )

  test.for([
    ['Subtotal', 'Subtotal', '--allow-short-rows'],
    ['Subtotal', 'never,0', ''],
    ['never,0', 'never,0,0', ''],
  ])('a continued append keeps its place if %s gets another fault', async ([bad, next, option]) => {
    const inputWith = (row: string, last: string) =>
      lines('at,n', '2024-03-01,1', row, '2024-03-02,2', last)
    await write('@in', inputWith(bad!, '"'))
    const line = `append a --lines @in ${table} --delimiter , --skip-bad-rows`
    const command = printedCommand((await goethe(line)).stderr)!
    await write('@in', inputWith(next!, '2024-03-03,3'))
    expect((await runGoethe(option ? [...command, option] : command)).code).toBe(0)
    expect(await numbers()).toBe('1 2 3')
  })

  test('an append continues after a --skip that has passed over a bad row', async () => {
    const before = ['at,n', '2024-03-01,1', 'never,0', '2024-03-02,2']
    await write('@in', lines(...before, '"'))
    const line = `append a --lines @in ${table} --delimiter , --skip-bad-rows --skip 2`
    const command = printedCommand((await goethe(line)).stderr)!
    await write('@in', lines(...before, '2024-03-03,3'))
    expect((await runGoethe(command)).code).toBe(0)
    expect(await numbers()).toBe('2 3')
  })

  test('a continued append with --sort counts all bad rows of its input', async () => {
    const line = `append a ${table} --sort --skip-bad-rows --skip 1 --left-out 1`
    const inputWith = (last: string) => lines('at,n', '2024-03-03,3', '2024-03-02,2', last)
    expect((await goethe(line, inputWith('2024-03-01,1'))).code).toBe(1)
    expect((await goethe(line, inputWith('never,1'))).code).toBe(0)
    expect(await numbers()).toBe('3')
  })

  test('it stops at invalid JSON that may have taken in the next element', async () => {
    const input = '{"list":[{"n":"1"},{"n":["2"},{"n":"3"}],{"n":"4"}]}'
    expect((await goethe('append a --array-field list --skip-bad-rows', input)).code).toBe(1)
    expect(await numbers()).toBe('1')
  })
})

describe('--bad-rows-file', () => {
  const good = '{"at":"2024-03-02","n":"2"}'

  describe.each([
    ['--format csv', 'Title\r\nat;n\r\nnever;"ä\r\n""1"""\r\n2024-03-02;2\r\n', 'ä\r\n"1"'],
    ['--format csv', 'at, n\rnever, "1,5"\r2024-03-02, 2', '1,5'],
    ['--delimiter § --literal-quotes', 'at§n\nnever§"1"\n2024-03-02§2', '"1"'],
    [
      '--columns at,n --skip-lines 1 --skip-footer 1 --encoding windows-1252',
      Buffer.from('x,y\nnever,ä\n2024-03-02,2\nend', 'latin1'),
      'ä',
    ],
    ['--skip-lines 1', `Title\n${good}\n{"at":"never","n":"1"}`, '1'],
    ['--array-field a', `{"a":[{"at":"never",\n"n":"1"},${good}]}`, '1'],
  ])('with %s', (options, input, value) => {
    test.for(commands)('%s prints the command that adds the corrected rows', async (command) => {
      await write('@in', input)
      const { stderr } = await goethe(`${command} --time-field at ${options} --bad-rows-file @bad`)
      await write('@bad', (await textOf('@bad')).replace('never', '2024-03-01'))
      expect((await runGoethe(printedCommand(stderr)!)).code).toBe(0)
      expect(await rows()).toEqual([JSON.parse(good), { at: '2024-03-01', n: value }])
    })
  })

  test.for([
    'import @in --topic a --resume',
    'import @in --topic a --resume-after 0',
    'append a --lines @in --skip 1',
  ])('%s keeps each corrected version of the file', async (command) => {
    const rows = lines('at,n', 'never,2', 'never,3')
    const versions = [lines('at,n', 'never,2', '2024-03-03,3'), `${rows}2024-03-04,4`]
    await write('@in', lines('at,n', '2024-03-01,1', 'never,2', 'never,3'))
    for (const version of versions) {
      await write('@bad', version)
      const { stderr } = await goethe(
        `${command} --format csv --time-field at --bad-rows-file @bad`,
      )
      expect(stderr).toContain('keeps its earlier content')
      expect(await textOf('@bad')).toBe(rows)
    }
    expect([await textOf('@bad.old'), await textOf('@bad.old-2')]).toEqual(versions)
  })

  test('tables with different headers get a file each', async () => {
    await write('@1.csv', lines('at,n', 'never,1', '2024-03-01,1'))
    await write('@2.csv', lines('n,at', '2,never'))
    await write('@3.csv', lines('at,n', 'never,3'))
    await goethe('import @1.csv @2.csv @3.csv --topic a --time-field at --bad-rows-file @bad.csv')
    expect(await textOf('@bad.csv')).toBe(lines('at,n', 'never,1', 'never,3'))
    expect(await textOf('@bad-2.csv')).toBe(lines('n,at', '2,never'))
  })

  test.for([
    ['@bad', 'the file exists'],
    ['@bad --dry-run', 'the file exists'],
    ['@in --resume', 'an input of this command'],
    ['@none/bad', 'ENOENT'],
  ])('%s is refused before anything changes', async ([words, fault]) => {
    await write('@in', lines(good, '{}'))
    await write('@bad', 'corrected')
    const { stderr } = await goethe(`import @in --topic a --time-field at --bad-rows-file ${words}`)
    expect(stderr).toContain(fault)
    expect([await textOf('@in'), await textOf('@bad')]).toEqual([lines(good, '{}'), 'corrected'])
    expect(await events()).toEqual([])
  })
})

test.for(['', ' --allow-missing-array'])(
  'no message of an import%s doubts a path that an earlier file has had',
  async (option) => {
    await write('@1.json', '{"list":[{"n":"1"}]}')
    await write('@2.json', '{"done":true}')
    const { stderr } = await goethe(`import @1.json @2.json --topic a --array-field list${option}`)
    expect(stderr).toContain("has no array 'list'")
    expect(stderr).not.toMatch(/its path|the path/)
  },
)

describe('a line above 16 MiB', () => {
  const large = `{"at":"2024-03-01","n":"1","text":"${'x'.repeat(17 * 2 ** 20)}"}`
  const small = '{"at":"2024-03-02","n":"2"}'
  const line = '--format lines --time-field at'

  test('it is refused before it is parsed, unless only a field is stored or it is skipped', async () => {
    await write('@in', lines(large, '{"at":"2024-03-02","n":"2"}'))
    for (const command of commands) {
      expect((await goethe(`${command} ${line}`)).stderr).toMatch(/Line 1 .* more than 16 MiB/)
    }
    await goethe(`import @in --topic a ${line} --data-field n`)
    await goethe(`append a --lines @in ${line} --skip 1`)
    expect(await rows()).toEqual(['1', '2', { at: '2024-03-02', n: '2' }])
  })

  test.for([
    [line, `${large}\n${small}\n{}`],
    ['--format json --time-field at', `[${large},${small},{}]`],
    ['--array-field a --time-field at', `{"a":[${large},${small},{}]}`],
  ])('a dry run with %s lists it and goes on', async ([options, input]) => {
    await write('@in', input!)
    const { code, stdout } = await goethe(`import @in --topic a ${options} --dry-run`)
    expect([code, JSON.parse(stdout)]).toMatchObject([1, { count: 1, badRows: 2 }])
  })

  test.for([line, '--format lines'])('--bad-rows-file with %s sets it aside', async (options) => {
    await write('@in', lines(large, small))
    const { stderr } = await goethe(`append a --lines @in ${options} --bad-rows-file @bad`)
    expect(stderr).toContain('1 of 2 rows: 1 with too many bytes')
    expect([await numbers(), (await textOf('@bad')) === lines(large)]).toEqual(['2', true])
  })

  test('--skip-bad-rows stops at such an element, which may have taken in others', async () => {
    await write('@in', `{"a":[${large},${small}]}`)
    expect(await goethe('import @in --topic a --array-field a --skip-bad-rows')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('a missing bracket may have joined'),
    })
  })

  test('it is stored in a log with a higher limit', async () => {
    await write('@in', large)
    const log = await openSharedLog(pathOf('@log'), { eventBytesMax: 2 ** 25 })
    try {
      const { stdout } = await goethe(`import @in --topic a ${line}`)
      expect(JSON.parse(stdout)).toMatchObject({ count: 1 })
    } finally {
      await log.close()
    }
  })
})

test.for(['--time-field', '--topic-field', '--type-field', '--tag-field', '--meta-field'])(
  '%s says that its field has too many levels',
  async (option) => {
    const input = `{"deep":${'['.repeat(9999)}${']'.repeat(9999)}}`
    expect(await goethe(`append a ${option} deep`, input)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/Line 1 .* 256 levels/),
    })
  },
)

test.for([
  ['append a --allow-missing-array', 'needs --array-field'],
  ['append a --left-out 1', 'needs --skip'],
  ['append a Faust --skip-bad-rows', '--skip-bad-rows works only with lines'],
  ['append a Faust --bad-rows-file @bad', '--bad-rows-file works only with lines'],
])('%s is wrong usage', async ([line, message]) => {
  expect(await goethe(line!)).toMatchObject({ code: 2, stderr: expect.stringContaining(message!) })
})
