/** The rows of the repeated hour keep their instants, whatever happens to the rows around them. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { importLog, wordsOf } from '../../tests-support/import-log.js'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

const setup = importLog()
const { goethe, stored, fileOf } = setup

const line = 'import --topic a --time-field at --time-zone Europe/Berlin --data-field n'
const table = (rows: string): string[] => [
  'at,n',
  ...wordsOf(rows).map((row) => `2024-10-27 ${row}`),
]
const load = async (rows: string, more: string) =>
  goethe([...wordsOf(`${line} ${more}`), await fileOf(table(rows))])

/** Each value with its time in UTC. */
async function readings(): Promise<string> {
  const [values, times] = [await stored('payload'), await stored('time')]
  const all = values.map((value, at) => `${value}@${times[at]!.slice(11, 16)}`)
  return all.sort().join(' ')
}

test.for([
  ['series', '01:00,1 02:00,x 02:00,3 03:00,4'],
  ['pairs', '01:00,1 02:00,x 02:00,3 03:00,4'],
  ['order', '01:00,1 02:30,x 02:00,3 03:00,4'],
])('a row that is left out counts as a pass of %s', async ([rule, rows]) => {
  await load(rows!, `--repeated-hour ${rule} --number-field n --skip-bad-rows`)
  expect(await readings()).toBe('1@23:00 3@01:00 4@02:00')
})

test.for(['02:00', '02:0x,2'])('the unreadable row %s is not taken for no pass', async (bad) => {
  const { stderr } = await load(`01:00,1 ${bad} 02:00,3`, '--repeated-hour series --skip-bad-rows')
  expect(stderr).toMatch(/Line 4 .* may depend on a bad row/)
  expect(await readings()).toBe('')
})

test('the command for corrected rows does not go by their order', async () => {
  const bad = join(setup.folder, 'bad.csv')
  const more = `--repeated-hour order --number-field n --bad-rows-file ${bad}`
  const words = printedCommand((await load('01:30,1 02:30,2 02:00,x', more)).stderr)!
  await writeFile(bad, table('02:00,3').join('\n'))
  expect((await runGoethe(words)).stderr).toContain('two readings')
  await runGoethe([...words, '--repeated-hour', 'later'])
  expect(await readings()).toBe('1@23:30 2@00:30 3@01:00')
})

test('the time as a key tells the passes apart, and another shared key is refused', async () => {
  const rows = '01:00,0 02:00,1 02:00,1 03:00,2'
  expect((await load(rows, '--repeated-hour series --key-field n')).stderr).toContain('other pass')
  expect(await readings()).toBe('')
  await load(rows, '--repeated-hour series --key-field at')
  expect(await load('02:00,1', '--repeated-hour later --key-field at')).toMatchObject({ code: 0 })
  expect(await readings()).toBe('0@23:00 1@00:00 1@01:00 2@02:00')
})

test.for([
  ['order', '01:00,1 01:30,2 02:00,3 02:30,4', '', /which pass/],
  ['series', '01:00,1 01:30,2 02:00,3', '--newest-first', /which pass/],
  ['pairs', '01:00,1 01:30,2 02:00,3 02:00,4 02:30,5', '', /which pass/],
  ['pairs', '02:00,1 02:00,2 02:30,3 02:30,4 03:00,5', '--sort', /--newest-first/],
  ['order', '01:30,1 02:00,2 02:30,3', '--sort', /--newest-first/],
  ['series', '02:00,1 02:00,2', '', /whether the input runs forwards/],
] as const)('%s refuses the reverse of %s %s', async ([rule, rows, more, fault]) => {
  const reversed = wordsOf(rows).reverse().join(' ')
  expect((await load(reversed, `--repeated-hour ${rule} ${more}`)).stderr).toMatch(fault)
  expect(await readings()).toBe('')
})

test('a pipe that begins in the hour and runs backwards stores no row of it', async () => {
  const input = table('02:00,3 02:00,2 01:00,1').join('\n')
  const { stderr } = await goethe(`${line} --format csv --repeated-hour pairs`, input)
  expect(stderr).toContain('--newest-first')
  expect(await readings()).toBe('')
})

test('a file with the second pass is refused before the file with the first one', async () => {
  const second = await fileOf(table('02:00,3 02:30,4 03:00,5'), 'b.csv')
  const { stderr } = await load('01:30,0 02:00,1 02:30,2', `${second} --repeated-hour order --sort`)
  expect(stderr).toContain('name the oldest file first')
})

test('many bad rows do not end the check of a file', async () => {
  const bad = Array<string>(5000).fill('00:30,no-reading-of-this-meter').join(' ')
  const { stderr } = await load(`${bad} 01:00,1 02:00,2`, '--number-field n --skip-bad-rows')
  expect(stderr).toContain('two readings')
  expect(await readings()).toBe('')
})
