/** The files of banks and meters: numbers, details above the header, and the newest row first. */
import { describe, expect, test } from 'vitest'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { importLog, wordsOf } from '../../tests-support/import-log.js'

const { goethe, stored, fileOf } = importLog()

const load = async (lines: readonly string[], more = '') =>
  goethe(['import', await fileOf(lines), ...wordsOf(`--topic a --time-field at ${more}`)])

describe('--number-field', () => {
  test.for([
    [
      'a;n;a\n1;1.234,50-;007\n2;;8',
      '--delimiter ; --number-field a_1',
      '{"a":1,"n":-1234.50,"a_2":"007"} {"a":2,"n":null,"a_2":"8"}',
    ],
    ['n\n1.250', '--format csv --decimal-mark , --data-field n', '1250'],
    [
      '{"n":"5","b":{"c":["1","2"]},"d":1.0}\n{"n":1e2}',
      '--number-field b.c.1',
      '{"n":5,"b":{"c":["1",2]},"d":1.0} {"n":1e2}',
    ],
  ] as const)('makes numbers in %j', async ([input, more, payloads]) => {
    await goethe(wordsOf(`append a --number-field n ${more}`), input)
    expect((await stored('payload')).join(' ')).toBe(payloads)
  })

  const texts = ['at;n', '2026-01-01;1.234,50 €', '2026-01-01;', '2026-01-01;1.250', '2026-01-02;2']
  const json = texts
    .slice(1)
    .map((row) => JSON.stringify({ at: row.slice(0, 10), n: row.slice(11) }))
  const numbers = '--number-field n --decimal-mark ,'

  describe.for([
    [texts, ''],
    [texts, '--data-field n'],
    [texts, '--tag-field n --meta-field n'],
    [json, '--format lines'],
  ] as const)('a repeat (%#)', ([rows, more]) => {
    test.for([
      ['', numbers],
      [numbers, ''],
    ])('after %j with %j doubles no row', async ([before, after]) => {
      await load(rows.slice(0, -1), `${more} ${before}`)
      for (const way of ['', '--resume', '--resume --add'])
        expect((await load(rows, `${more} ${after} ${way}`)).stderr).toContain(
          'may be imported already',
        )
      await load(rows, `${more} ${after} --resume --allow-changed`)
      expect(await stored('payload')).toHaveLength(4)
    })
  })

  test('a new text that looks like a stored number is not skipped', async () => {
    const table = (cells: string) => ['at,n', ...cells.split(' ').map((n) => `2026-01-01,${n}`)]
    await load(table('1.1 7'), '--data-field n')
    expect(await load(table('1.10 007'), '--data-field n --resume --add')).toMatchObject({
      code: 1,
    })
    await load(table('1.10 007'), '--data-field n --add')
    expect(await stored('payload')).toEqual(['1.1', '7', '1.10', '007'])
  })

  test('drops the sign of a currency, unless the field has several', async () => {
    const rows = ['at;n', '2026-01-01;-$5', '2026-01-02;($1,250.00)', '2026-01-03;5,00 €']
    expect((await load(rows, '--number-field n --data-field n')).stderr).toMatch(/Line 4 .* has €/)
    expect(await stored('payload')).toEqual([])
    await load(rows.slice(0, 3), '--number-field n --data-field n')
    expect(await stored('payload')).toEqual(['-5', '-1250.00'])
  })

  test('leaves out a row without a number, but not one with two readings', async () => {
    const rows = ['at;n', '2026-01-01;n/a', '2026-01-02;1,250']
    const { code, stderr } = await load(rows, '--number-field n --skip-bad-rows')
    expect(stderr).toMatch(/Left out: Line 2 .* has no number/)
    expect(stderr).toContain("'.' if it means 1250, or --decimal-mark ',' if it means 1.250")
    expect(code).toBe(1)
  })
})

test.for([
  Array.from({ length: 40 }, (_, at) => `Notice ${at}: "no receipt`),
  ['sep=;', 'Account;Giro', 'at;30.04.2025', '', 'Balance;1,50;EUR'],
  ['Account;17', 'at;3 May 2024', 'Owner;Lotte', 'Sorted by;at', ''],
])('the row with a named column is the header (%#)', async (above) => {
  const { stderr } = await load([...above, 'at;shop', '2026-01-01;Bakery, Inc.'])
  expect(stderr).toContain(`Line ${above.length + 1} of`)
  expect(await stored('payload')).toEqual(['{"at":"2026-01-01","shop":"Bakery, Inc."}'])
})

test('a tab beside each quoted value is no delimiter', async () => {
  await load(['"at"\t;"n"\t;"x"', '"2026-01-01"\t;"1,5"\t;"a"'], '--data-field x')
  expect(await stored('payload')).toEqual(['a'])
})

test.for([1, 30])('a format is proposed after %d other bad rows', async (count) => {
  const rows = [...Array<string>(count).fill('19d,12s'), ...Array<string>(5).fill('24.03.2022,7')]
  const { stderr } = await load(['at,height', ...rows], '--skip-bad-rows')
  expect(stderr.match(/--time-format '%d.%m.%Y' if/g)).toHaveLength(1)
})

describe('a file with its newest row first', () => {
  /** `3b` is the row b of 3 January. */
  const table = (rows: string): string[] => [
    'at,n',
    ...rows.split(' ').map(([day, n = 'x']) => `2026-01-0${day},${n}`),
  ]
  const days = async () => (await stored('time')).map((time) => time[9]).join(' ')

  test('is stored oldest first, and each file by itself', async () => {
    const files = [await fileOf(table('3d 2c 2b 1a')), await fileOf(table('3e 5f 4g'), 'b.csv')]
    await goethe(['import', ...files, ...wordsOf('--topic a --time-field at --data-field n')])
    expect((await stored('payload')).join('')).toBe('abcdefg')
  })

  test('continues an import that has kept the order of the file', async () => {
    const line = '--topic a --time-field at --data-field n --delimiter ,'
    await goethe(wordsOf(`import ${line}`), table('6 5 4').join('\n'))
    await goethe(wordsOf('trim a --before seq:2 --yes'))
    expect(await load(table('6 5 4 3 2'), '--data-field n --resume')).toMatchObject({ code: 0 })
    expect(await days()).toBe('5 4 3 2')
  })

  test('is stored oldest first after an earlier file that was not', async () => {
    for (const rows of ['2 1', '4 3 2 1']) await load(table(rows), '--resume')
    expect(await days()).toBe('2 1 3 4')
  })

  test('is continued by an append only in a named order', async () => {
    const file = await fileOf(table('4 3 2 1'))
    const words = ['append', 'a', '--lines', file, '--time-field', 'at', '--skip', '1']
    expect((await goethe(words)).stderr).toContain('--skip may count from either of its ends')
    const large = `2026-01-05,${'x'.repeat(1 << 20)}`
    await fileOf(['at,n', '2200-01-01,x', large, ...table('4 3').slice(1)])
    const next = printedCommand((await goethe(words.slice(0, -2))).stderr)!
    await fileOf(['at,n', '2026-01-06,x', large, ...table('4 3').slice(1)])
    await runGoethe(next)
    expect(await days()).toBe('3 4 5 6')
  })
})

describe('the repeated hour', () => {
  const zone = '--time-zone Europe/Berlin'
  const night = (clocks: string, day = '2024-10-27'): string[] =>
    clocks.split(' ').map((clock) => `${day} ${clock},1`)
  const table = (clocks: string): string[] => ['at,n', ...night(clocks)]
  const instants = async () => (await stored('time')).map((time) => time.slice(11, 16)).join(' ')

  test.for([
    [
      '03:30 03:00 02:30 02:00 02:30 02:00 01:30',
      'order',
      '23:30 00:00 00:30 01:00 01:30 02:00 02:30',
    ],
    ['01:30 02:30 02:00 03:00', 'order', '23:30 00:30 01:00 02:00'],
    ['01:00 02:00 02:00 02:40 02:05', 'order', '23:00 00:00 00:00 00:40 01:05'],
    ['01:00 02:00 02:00 03:00', 'series', '23:00 00:00 01:00 02:00'],
    ['03:00 02:00 02:00 01:00', 'series', '23:00 00:00 01:00 02:00'],
    ['01:47 02:12 02:12 03:20', 'earlier', '23:47 00:12 00:12 02:20'],
    ['02:00 02:30 03:00', 'later', '01:00 01:30 02:00'],
  ] as const)('a file with %s is refused until it has a rule', async ([clocks, rule, expected]) => {
    for (const more of ['', '--sort', '--skip-bad-rows'])
      expect((await load(table(clocks), `${zone} ${more}`)).stderr).toContain(
        `--repeated-hour ${rule} `,
      )
    await load(table(clocks), `${zone} --repeated-hour ${rule}`)
    expect(await instants()).toBe(expected)
  })

  test.for([
    ['', '23:00'],
    ['--repeated-hour order', '23:00 00:00'],
  ] as const)(
    'a pipe of hourly rows with %j stops, and continues as a series',
    async ([more, before]) => {
      const input = table('01:00 02:00 02:00 03:00').join('\n')
      const line = `append a --format csv --time-field at ${zone} ${more}`
      const { stderr } = await goethe(wordsOf(line), input)
      expect(stderr).toContain('--repeated-hour series ')
      expect(await instants()).toBe(before)
      await runGoethe([...printedCommand(stderr)!, '--repeated-hour', 'series'], { input })
      expect(await instants()).toBe('23:00 00:00 01:00 02:00')
    },
  )

  test.for(['', '--sort'])('may have its second pass in the next file %s', async (more) => {
    const files = [
      await fileOf(table('01:40 02:52 02:52')),
      await fileOf(table('02:07 03:11'), 'b.csv'),
    ]
    const words = ['import', ...files, ...wordsOf(`--topic a --time-field at ${zone} ${more}`)]
    expect((await goethe(words)).stderr).toContain('--repeated-hour order ')
    await goethe([...words, '--repeated-hour', 'order'])
    expect(await instants()).toBe('23:40 00:52 00:52 01:07 02:11')
  })

  test.for([[[]], [night('02:00 02:30 02:00')]])(
    'order refuses a file whose rows of one hour have one time (%#)',
    async ([later]) => {
      const rows = ['at,n', ...night('01:00 02:00 02:00', '2023-10-29'), ...later!]
      const { stderr } = await load(rows, `${zone} --repeated-hour order`)
      expect(stderr).toMatch(/Line 4 .* no order\n.*\n.*hour series .*\n.*hour earlier /)
      expect(await instants()).toBe('')
    },
  )
})
