/** Each of these files would give wrong events if the command guessed. The options that its error prints must read it. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let folder: string

beforeEach(async () => {
  const made = await temporaryFolder()
  folder = made.folder
  return made.remove
})

const goethe = (...words: string[]) => runGoethe([...words, '--data', join(folder, 'log')])

async function load(name: string, lines: readonly string[], ...options: string[]) {
  await writeFile(join(folder, name), `${lines.join('\n')}\n`)
  return goethe('import', join(folder, name), '--topic', 'a', ...options)
}

const stored = async (field: string) =>
  jsonLines((await goethe('read', '*')).stdout).map((event) => event[field])

/** Splits the first options that follow `pass`, up to their condition, as a shell does. */
function printedOptions(stderr: string): string[] {
  const [, options] = /[Pp]ass (--.*?)(?: if |,? or |\. |\n)/.exec(
    stderr.slice(stderr.indexOf('goethe: ')),
  )!
  return [...options!.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word)
}

test.for<[string[], string[], string[]?]>([
  [
    ['2024-10-27 02:30:00.250 CEST', '2024-10-27 02:10:00.000 CET'],
    ['2024-10-27T00:30:00.250Z', '2024-10-27T01:10:00.000Z'],
  ],
  [
    ['2024-11-03 01:30:00 CDT', '2024-11-03 01:10:00 CST'],
    ['2024-11-03T06:30:00.000Z', '2024-11-03T07:10:00.000Z'],
  ],
  [['Mon Mar  4 09:05:07 PST 2024'], ['2024-03-04T17:05:07.000Z']],
  [['2024-06-03 10:00 CEST'], ['2024-06-03T08:00:00.000Z'], ['--time-format', '%F %R CEST']],
  [['2024-06-03 10:00 +0200'], ['2024-06-03T08:00:00.000Z'], ['--time-format', '%F %R +0200']],
  [['2024-06-03 10:00CEST'], ['2024-06-03T08:00:00.000Z'], ['--time-format', '%F %H:%MCEST']],
  [['2024-06-03 10:00 GMT+2'], ['2024-06-03T08:00:00.000Z'], ['--time-format', '%F %R GMT+2']],
  [
    ['2024-06-03 10:00 Asia/Tokyo'],
    ['2024-06-03T01:00:00.000Z'],
    ['--time-format', '%F %R Asia/Tokyo'],
  ],
  [['2024-01-04 04:00-05:00'], ['2024-01-04T09:00:00.000Z']],
  [['2012-01-04 12:00 MSK'], ['2012-01-04T08:00:00.000Z']],
  [['2024-07-04 12:00 PT'], ['2024-07-04T19:00:00.000Z']],
  [['2024-07-04 12:00 HST'], ['2024-07-04T22:00:00.000Z']],
  [['240704'], ['2024-07-04T00:00:00.000Z']],
  [['2024186'], ['2024-07-04T00:00:00.000Z']],
  [['230324183000'], ['2023-03-24T18:30:00.000Z']],
  [['20230324183000250'], ['2023-03-24T18:30:00.250Z']],
  [['133241562000000000'], ['2023-03-24T18:30:00.000Z']],
  [['638152794000000000'], ['2023-03-24T18:30:00.000Z']],
  [['1.7E+09'], ['2023-11-14T22:13:20.000Z']],
])(
  'the times %j are refused, and read with the printed options',
  async ([times, expected, given]) => {
    const table = ['at,n', ...times.map((time) => `${time},1`)]
    const { stderr } = await load('in.csv', table, '--time-field', 'at', ...(given ?? []))
    expect(await stored('time')).toEqual([])
    await load('in.csv', table, '--time-field', 'at', ...printedOptions(stderr))
    expect(await stored('time')).toEqual(expected)
  },
)

test.for(['2024-01-04 07:30 -0800', '2024-01-04 07:30 -08:00', 'Thu, 04 Jan 2024 07:30 -0800'])(
  '%s is no interval',
  async (time) => {
    await load('in.csv', ['at;n', `${time};1`], '--time-field', 'at')
    expect(await stored('time')).toEqual(['2024-01-04T15:30:00.000Z'])
  },
)

test('a name with several meanings gets the zones to choose from', async () => {
  const options = ['--time-field', 'at', '--time-format', '%F %R %Z']
  const table = ['at,n', '2024-03-04 12:00 IST,1']
  const { stderr } = await load('in.csv', table, ...options)
  expect(stderr).toContain('--time-zone Asia/Kolkata or --time-zone Europe/Dublin')
  await load('in.csv', table, ...options, '--time-zone', 'Asia/Kolkata')
  expect(await stored('time')).toEqual(['2024-03-04T06:30:00.000Z'])
})

test.for([
  ['HST', 'Europe/Berlin'],
  ['PT', 'America/New_York'],
  ['MSK', 'UTC'],
  ['MT', 'America/Phoenix', '2024-07-04T19:00:00.000Z'],
  ['SGT', '+08:00', '2024-07-04T04:00:00.000Z'],
])('a first time in %s is read in %s only if that fits', async ([name, zone, ...expected]) => {
  const options = ['--time-field', 'at', '--time-format', '%F %R %Z', '--time-zone', zone!]
  const { stderr } = await load('in.csv', ['at,n', `2024-07-04 12:00 ${name},1`], ...options)
  expect(stderr.includes(`did not show ${name}`)).toBe(expected.length === 0)
  expect(await stored('time')).toEqual(expected)
})

test.for(['ustar\u000000', 'ustar  \0'])('a tar archive with %j is refused', async (magic) => {
  const archive = Buffer.alloc(2048)
  archive.write('app.log')
  archive.write(magic, 257)
  archive.write('started\n', 512)
  for (const [name, bytes] of Object.entries({ 'in.tar': archive, 'in.tgz': gzipSync(archive) })) {
    await writeFile(join(folder, name), bytes)
    const { stderr } = await goethe('import', join(folder, name), '--topic', 'a')
    expect(stderr).toContain('is a tar archive')
  }
  expect(await stored('payload')).toEqual([])
})

const titles = ['id\ttitle', '1\t"Heroes', '2\tFaust', '3\tSingle 12"']

test('stray quotation marks join no rows of TSV', async () => {
  expect(await load('in.tsv', titles, '--skip-bad-rows')).toMatchObject({ code: 1 })
  const { stderr } = await load('in.tsv', titles)
  await load('in.tsv', titles, ...printedOptions(stderr))
  expect(await stored('payload')).toEqual([
    '{"id":"1","title":"\\"Heroes"}',
    '{"id":"2","title":"Faust"}',
    '{"id":"3","title":"Single 12\\""}',
  ])
})

test.for<[string, string[], string[], string]>([
  ['in.tsv', titles, ['--format', 'csv', '--delimiter', 'tab'], 'Heroes\n2\tFaust\n3\tSingle 12'],
  ['in.tsv', ['id\ttitle', '1\t"Faust', 'part one"'], [], 'Faust\npart one'],
  ['in.csv', ['id,title', '1,"Faust,', 'one, two"'], [], 'Faust,\none, two'],
])('%s keeps a value of several lines (%#)', async ([name, lines, options, title]) => {
  await load(name, lines, ...options)
  expect(await stored('payload')).toEqual([JSON.stringify({ id: '1', title })])
})

test('append stores no value of TSV that has lost its quotation marks', async () => {
  const file = join(folder, 'in.tsv')
  await writeFile(file, 'id\ttitle\n1\t"Hello, world"\n2\tSingle 12"\n')
  const { stderr } = await goethe('append', 'a', '--lines', file)
  await goethe('append', 'a', '--lines', file, ...printedOptions(stderr))
  expect(await stored('payload')).toEqual([
    '{"id":"1","title":"\\"Hello, world\\""}',
    '{"id":"2","title":"Single 12\\""}',
  ])
})

test('UTF-16 without a byte order mark is refused, also if it begins with other letters', async () => {
  const file = join(folder, 'in.csv')
  await writeFile(file, 'имя,n\nя,1\n', 'utf16le')
  const { stderr } = await goethe('append', 'a', '--lines', file)
  await goethe('append', 'a', '--lines', file, ...printedOptions(stderr))
  expect(await stored('payload')).toEqual(['{"имя":"я","n":"1"}'])
})

const weather = ['at,air temp', 'UTC,°C', '2024-01-04T10:00Z,3.5']

test.for<[string, string[], string[]]>([
  ['it has units', weather, ['{"at":"2024-01-04T10:00Z","air temp":"3.5"}']],
  [
    'it is the header',
    ['Konto;Giro', 'Tag;Betrag', '4.1.24;-1'],
    ['{"Tag":"4.1.24","Betrag":"-1"}'],
  ],
  ['it has units', ['item,price', ',$', 'Faust,5'], ['{"item":"Faust","price":"5"}']],
  ['it has units', ['t,i', 's,mA', '1,2'], ['{"t":"1","i":"2"}']],
  ['it has units', ['t,v', '[s],[m/s]', '1,2'], ['{"t":"1","v":"2"}']],
  ['it has units', [',h', ',cm', 'Ann,170'], ['{"index":"Ann","h":"170"}']],
  ['it is no data', ['id,name', '--,----', '1,Ann'], ['{"id":"1","name":"Ann"}']],
  [
    'it is no data',
    ['city  ,name', '------,----', 'Weimar,Anna'],
    ['{"city":"Weimar","name":"Anna"}'],
  ],
  ['it is a row', ['a,b', 'kg,cm', '1,2'], ['{"a":"kg","b":"cm"}', '{"a":"1","b":"2"}']],
])('words above numbers need the options printed for: %s', async ([meaning, lines, expected]) => {
  const { stderr } = await load('in.csv', lines)
  const [options] = new RegExp(`--skip-lines \\d(?: --columns (?:'.*?'|\\S+))? if ${meaning}`).exec(
    stderr,
  )!
  await load('in.csv', lines, ...printedOptions(`goethe: Pass ${options}`))
  expect(await stored('payload')).toEqual(expected)
})

test.for([
  ['append', 'a', '--skip', '1', '--lines'],
  ['import', '--topic', 'a', '--time-field', 'at', '--skip-bad-rows'],
])('%s may leave out the units by itself', async (words) => {
  await writeFile(join(folder, 'in.csv'), weather.join('\n'))
  await goethe(...words, join(folder, 'in.csv'))
  expect(await stored('payload')).toEqual(['{"at":"2024-01-04T10:00Z","air temp":"3.5"}'])
})

test('short rows of words are no second header', async () => {
  const table = ['a,b,c', '1,2,3', 'd,e', 'f,g', 'h,i', 'j,k']
  await load('in.csv', table, '--allow-short-rows', '--delimiter', ',')
  expect(await stored('payload')).toHaveLength(5)
})

test('a file that is named as TSV is read with the other delimiter that its error prints', async () => {
  const table = ['id;title', '1;Faust']
  await load('in.tsv', table, ...printedOptions((await load('in.tsv', table)).stderr))
  await load('in.tsv', ['title', 'Faust, part one'], '--add')
  expect(await stored('payload')).toEqual([
    '{"id":"1","title":"Faust"}',
    '{"title":"Faust, part one"}',
  ])
})

test.for<[number, string]>([
  [2, ''],
  [20, ''],
  [2, ';'],
])('details above a table of %i rows need the printed options (%#)', async ([count, end]) => {
  const rows = Array.from({ length: count }, () => 'Rewe;-1,50;EUR')
  const table = [`Kunde;Anna${end}`, `Konto;Giro${end}`, '', 'Text;Betrag;Währung', ...rows]
  await load('in.csv', table, ...printedOptions((await load('in.csv', table)).stderr))
  expect(await stored('payload')).toEqual(
    rows.map(() => '{"Text":"Rewe","Betrag":"-1,50","Währung":"EUR"}'),
  )
})

test.for([
  ['land,2022,2023', 'land,2023,2024'],
  ['land,2022,2023', 'land,2024,2025'],
  ['land,1st,2nd', 'land,2nd,3rd'],
])('below %s, a second header has other numbers', async ([first, second]) => {
  const { stderr } = await load('in.csv', [first!, 'DE,1,2', second!, 'FR,3,4'])
  expect(stderr).toMatch(/Line 3 .* a second header/)
})

test.for([
  ['id,name', '1,Ann', 'id,city'],
  ['name,day', 'Ann,2024-01-02', 'city,day'],
])('below %s, one name in the column of ids or times tells a second header', async (lines) => {
  expect((await load('in.csv', lines)).stderr).toMatch(/Line 3 .* a second header/)
})

const orders = ['{"n":1}', '{"n":"Ste', '{"n":3}']

test('a cut-off line of JSON is a bad row, and the printed command continues at it', async () => {
  const { stderr } = await load('in.jsonl', orders)
  expect(stderr).toMatch(/--resume.*Line 2 .* is not valid JSON.*--skip-bad-rows/s)
  const bad = join(folder, 'bad')
  const { stdout } = await load('in.jsonl', orders, '--resume', '--bad-rows-file', bad)
  expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 1, leftOut: 1 })
  expect(await stored('payload')).toEqual([orders[0], orders[2]])
})

test('the printed options store such a line as text', async () => {
  const { stderr } = await load('in.jsonl', orders.slice(1))
  await load('in.jsonl', orders.slice(1), ...printedOptions(stderr))
  expect(await stored('payload')).toEqual(orders.slice(1))
})

const account = (header: string): string[] => [
  'day,in,out',
  '2024-01-02,500,0',
  header,
  '2024-02-02,700,0',
]

test.for(['day,out,in', 'day,debit,credit', 'Day,In,Out,Text', 'in,out', 'day,1st,2nd'])(
  'the second header %s stops an import, also with --skip-bad-rows',
  async (header) => {
    const { code, stderr } = await load(
      'in.csv',
      account(header),
      '--time-field',
      'day',
      '--skip-bad-rows',
    )
    expect([code, stderr]).toEqual([1, expect.stringMatching(/Line 3 .* a second header/)])
    expect(await stored('payload')).toEqual([])
  },
)

test.for<[string, ...string[]]>([
  ['day,in,out'],
  ['\ufeff"day","in","out"'],
  ['day,in,out', '--columns', 'day,in,out'],
])('the repeated header %j is skipped', async ([header, ...options]) => {
  const { stderr } = await load('in.csv', account(header), '--time-field', 'day', ...options)
  expect(stderr.match(/repeats the names/g)).toHaveLength(1)
  expect(await stored('payload')).toEqual([
    '{"day":"2024-01-02","in":"500","out":"0"}',
    '{"day":"2024-02-02","in":"700","out":"0"}',
  ])
})

test.for<[string[], ...string[]]>([
  [['name,value', 'age,3', 'name,Lotte']],
  [['word', 'letter', 'word']],
  [['x,y', 'NA,NA', '1,2']],
  [['x,y', 'N/A,', '1,2']],
  [['x,y', 'NaN,inf', '1,2']],
  [['x,y', '-,-', '1,2']],
  [['x,y', '---,---', '1,2']],
  [['name,grade,size', 'Ann,C,m', 'Bob,2,40']],
  [['site,lead,zinc', 'A,ND,<0.1', 'B,1.2,3']],
  [['item,price,tax', 'Tea,$5,(1.00)', 'Jam,4,7']],
  [['plan,seats,price', 'Large,unlimited,custom', 'Team,10,50']],
  [['id,parent', 'root,', '1,0']],
  [['id,status,error', 'a,ok,0', 'b,failed,error']],
  [['key,value', 'port,80', 'mode,value']],
  [['id,x,y', 'a,NA,NA', 'b,1,2']],
  [['x,y', 'x,y', '1,2', '3,4']],
  [['day,item,total', '2024-01-02,Faust,5', ',,Total']],
  [['land,2022,2023', 'DE,1,2', 'FR,2022,2023']],
  [['yes,no', 'yes,no'], '--columns', 'Yes,No'],
  [['no,yes', 'yes,no'], '--columns', 'yes,no'],
  [['day,in,out', '2024-01-02,in,out', '2024-01-03,out,in']],
  [['left,right', 'up,down', 'right,left'], '--skip-lines', '1', '--columns', 'left,right'],
])('rows with names as values are data: %j', async ([lines, ...options]) => {
  await load('in.csv', lines, ...options)
  expect(await stored('payload')).toHaveLength(2)
})
