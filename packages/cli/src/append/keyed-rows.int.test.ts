/** --key-field, and the rows that only the log can refuse. */
import { join } from 'node:path'
import { withSchemas } from '../../../extensions/src/schemas/with-schemas.js'
import { serve } from '@goethe/server'
import { beforeEach, expect, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { describeEachLog } from '../../tests-support/each-log.js'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let folder: string
let place: string[]

beforeEach(async () => {
  const made = await temporaryFolder()
  folder = made.folder
  place = ['--data', join(folder, 'log')]
  return made.remove
})

const goethe = (line: string, input = '') => runGoethe([...line.split(' '), ...place], { input })
const stored = async () => jsonLines((await goethe('read a')).stdout)

/** In these tests, `3:5` is the row 3, of 3 January, with the value 5. */
const table = (rows: string): string =>
  ['id,at,wh', ...rows.split(' ').map((row) => row.replace(/(\d):/, '$1,2026-01-0$1,')), ''].join(
    '\n',
  )
const dated = '--delimiter , --time-field at'
const keyed = `${dated} --key-field id`
const load = (rows: string, more = '') => goethe(`import --topic a ${keyed}${more}`, table(rows))
const days = async () =>
  (await stored()).map(({ time }) => new Date(String(time)).getUTCDate()).join(' ')

describeEachLog(
  () => folder,
  (options) => (place = options),
  () => {
    test('overlapping inputs store each row once, and a changed row is named', async () => {
      await load('1:5 2:5 2:5')
      expect(JSON.parse((await load('2:5 3:5')).stdout)).toMatchObject({ count: 1, skipped: 1 })
      for (const more of [' --dry-run', '']) {
        const { code, stderr } = await load('4:5 1:5 2:6 5:5', more)
        expect(stderr).toContain('Line 4 of standard input has the key "2" of an earlier event')
        expect([code, await days()]).toEqual(more ? [1, '1 2 3'] : [4, '1 2 3 4'])
      }
      const { stdout } = await load('4:5 1:5 2:6 5:5', ' --allow-changed')
      expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 2, changed: 1 })
      expect(await days()).toBe('1 2 3 4 5')
    })
  },
)

test.for(['import --topic a', 'append a'])('%s continues with the same command', async (line) => {
  await goethe(`${line} ${keyed}`, table('1:5'))
  const { stderr } = await goethe(`${line} ${keyed}`, table('1:5 2:5 ,2026-01-03,5'))
  expect(stderr).toContain('Line 4 of standard input has no key: its field \'id\' is ""')
  const words = printedCommand(stderr)!
  expect(words.join(' ')).not.toMatch(/--skip|--resume/)
  const { stdout } = await runGoethe(words, { input: table('1:5 2:5 3:5') })
  expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 2, firstSequence: 3 })
})

test('different values are different keys, whatever their size', async () => {
  const long = 'x'.repeat(300)
  const pairs = ['"a,b","b":"c"', '"a","b":"b,c"', `"${long}","b":1`, `"${long}","b":2`]
  pairs.push('1,"b":9007199254740992', '1,"b":9007199254740993', '"\\u007f","b":true')
  const input = pairs.map((pair) => `{"a":${pair},"wh":5}\n`).join('')
  const line = 'append a --key-field a --key-field b --data-field wh'
  expect(JSON.parse((await goethe(line, input)).stdout)).toMatchObject({ count: 7, skipped: 0 })
  expect(JSON.parse((await goethe(line, input)).stdout)).toMatchObject({ count: 0, skipped: 7 })
  expect((await load('1.23457E+18,2026-01-01,5')).stderr).toContain('has probably lost digits')
})

test('a sort keeps the keys, and a dry run compares those of the input', async () => {
  const { stdout, stderr } = await load('2:5 1:5 2:5 1:6', ' --dry-run')
  expect(JSON.parse(stdout)).toMatchObject({ count: 2, skipped: 1, badRows: 1 })
  expect(stderr).toContain('Line 5 of standard input has the key "1"')
  await load('2:5 1:5 2:5', ' --sort')
  expect(await days()).toBe('1 2')
})

test('keys do not double the rows of an import without them', async () => {
  await goethe(`import --topic a ${dated}`, table('1:5 2:5'))
  expect((await load('2:5 3:5')).stderr).toContain('as event #2 of a, but not with this key')
  expect(await days()).toBe('1 2')
})

test('keys know the rows that are stored without --number-field', async () => {
  await load('1:1.50 2:5')
  const { stdout } = await load('1:1.50 2:5 3:5', ' --number-field wh')
  expect(JSON.parse(stdout)).toMatchObject({ count: 1, skipped: 2 })
})

test('a dry run names the rows that a schema refuses, as the import does', async () => {
  const validate = (value: any) =>
    typeof value.wh === 'number' ? { value } : { issues: [{ message: 'no number', path: ['wh'] }] }
  await using log = await memoryLog()
  const checked = withSchemas(log, {
    Read: { '~standard': { version: 1, vendor: 'own', validate } },
  })
  await using server = await serve(checked, { http: { port: 0 }, grpc: { port: 0 } })
  place = ['--server', `goethe://127.0.0.1:${server.addresses.grpc.port}`]
  const line = `import --topic a ${dated} --type Read --number-field wh`
  const input = table('1:5 2: 3:5 4:')
  const tried = await goethe(`${line} --dry-run`, input)
  expect(tried.stderr.match(/Line \d(?=.*data.wh: no number)/g)).toEqual(['Line 3', 'Line 5'])
  expect(JSON.parse(tried.stdout)).toMatchObject({ count: 2, badRows: 2 })
  expect(await stored()).toEqual([])
  expect((await goethe(line, input)).stderr).toMatch(/goethe: Line 3 .*data.wh: no number/)
  expect(await days()).toBe('1')
})

test.for([
  [(row: any) => ({ wh: Number(row.wh), id: row.id, at: row.at }), 'is already', '--resume'],
  [(row: any) => ({ ...row, wh: row.wh.trim() }), 'is already', '--resume --add'],
  [(row: any) => ({ wh: Number(row.wh) }), 'may be imported', '--resume --allow-changed'],
] as const)('the output of a schema is not imported twice (%#)', async ([change, fault, more]) => {
  const validate = (row: any) => ({ value: change(row) })
  await using log = await memoryLog()
  const checked = withSchemas(log, {
    Read: { '~standard': { version: 1, vendor: 'own', validate } },
  })
  await using server = await serve(checked, { http: { port: 0 }, grpc: { port: 0 } })
  place = ['--server', `goethe://127.0.0.1:${server.addresses.grpc.port}`]
  const line = `import --topic a ${dated} --type Read`
  await goethe(line, table('1:1.50 2:"5\t"'))
  expect((await goethe(line, table('1:1.50 2:"5\t" 3:5'))).stderr).toContain(fault)
  await goethe(`${line} ${more}`, table('1:1.50 2:"5\t" 3:5'))
  // The next file begins with a new row of the last day.
  await goethe(line, table('3:6 4:5'))
  expect(await days()).toBe('1 2 3 3 4')
})
