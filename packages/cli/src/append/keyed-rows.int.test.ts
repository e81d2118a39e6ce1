/** --key-field, and the rows that only the log can refuse. */
import { withSchemas } from '../../../extensions/src/schemas/with-schemas.js'
import { serve } from '@goethe/server'
import { expect, onTestFinished, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { describeEachLog } from '../../tests-support/each-log.js'
import { printedCommand } from '../../tests-support/interrupted-imports.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { importLog } from '../../tests-support/import-log.js'

const setup = importLog()
const { goethe, stored } = setup

/** Puts the log of the test behind a server with a schema for the type Read. */
async function serveSchema(validate: (row: any) => any, strict = false): Promise<void> {
  const log = await memoryLog()
  const schema = { '~standard': { version: 1, vendor: 'own', validate } } as const
  const output = { '~standard': { ...schema['~standard'], validate: (value: any) => ({ value }) } }
  const checked = withSchemas(log, { Read: { schema, output } }, { strict })
  const server = await serve(checked, { http: { port: 0 }, grpc: { port: 0 } })
  onTestFinished(async () => {
    await server[Symbol.asyncDispose]()
    await log.close()
  })
  setup.place = ['--server', `goethe://127.0.0.1:${server.addresses.grpc.port}`]
}

/** In these tests, `3:5` is the row 3, of 3 January, with the value 5. */
const table = (rows: string): string =>
  ['id,at,wh', ...rows.split(' ').map((row) => row.replace(/(\d):/, '$1,2026-01-0$1,')), ''].join(
    '\n',
  )
const dated = '--delimiter , --time-field at'
const keyed = `${dated} --key-field id`
const load = (rows: string, more = '') => goethe(`import --topic a ${keyed}${more}`, table(rows))
const days = async () => (await stored('time')).map((time) => new Date(time).getUTCDate()).join(' ')

describeEachLog(
  () => setup.folder,
  (options) => (setup.place = options),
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
  await serveSchema(validate)
  const line = `import --topic a ${dated} --type Read --number-field wh`
  const input = table('1:5 2: 3:5 4:')
  const tried = await goethe(`${line} --dry-run`, input)
  expect(tried.stderr.match(/Line \d(?=.*data.wh: no number)/g)).toEqual(['Line 3', 'Line 5'])
  expect(JSON.parse(tried.stdout)).toMatchObject({ count: 2, badRows: 2 })
  expect(await stored('time')).toEqual([])
  expect((await goethe(line, input)).stderr).toMatch(/goethe: Line 3 .*data.wh: no number/)
  expect(await days()).toBe('1')
})

test.for(['import --topic a', 'append a'])('%s needs a type of strict schemas', async (command) => {
  await serveSchema((value) => ({ value }), true)
  for (const more of [' --type Raed', ' --type Raed --dry-run', '', ' --dry-run']) {
    const { code, stderr } = await goethe(`${command} ${dated}${more}`, table('1:5 2:5'))
    expect(stderr).toContain('one of the types with a schema, Read')
    expect(code).not.toBe(0)
  }
  await goethe(`${command} ${dated} --type Read`, table('1:5 2:5'))
  expect(await days()).toBe('1 2')
})

const typed = `import --topic a ${dated} --type Read`

test.for([
  [(row: any) => ({ wh: Number(row.wh), id: row.id, at: row.at }), 'is already', '--resume'],
  [(row: any) => ({ ...row, wh: row.wh.trim() }), 'is already', '--resume --allow-changed'],
  [(row: any) => ({ wh: Number(row.wh) }), 'may be imported', '--resume --allow-changed'],
  [(row: any) => ({ ...row, wh: Math.round(row.wh) }), 'may be', '--resume --allow-changed'],
  [(row: any) => ({ ...row, wh: Math.floor(row.wh) }), 'may be', '--resume --allow-changed'],
  [(row: any) => ({ ...row, at: new Date(row.at) }), 'may be imported', '--resume --allow-changed'],
] as const)('the output of a schema is not imported twice (%#)', async ([change, fault, more]) => {
  await serveSchema((row) => ({ value: change(row) }))
  await goethe(typed, table('1:1.50 2:"5\t"'))
  expect((await goethe(typed, table('1:1.50 2:"5\t" 3:5'))).stderr).toContain(fault)
  await goethe(`${typed} ${more}`, table('1:1.50 2:"5\t" 3:5'))
  // Another meter has other values at the same times.
  await goethe(typed, table('1:7 3:6 4:5'))
  expect(await days()).toBe('1 2 3 1 3 4')
})

test.for([
  (row: any) => ({ energy: Number(row.wh) }),
  (row: any) => ({ ...row, wh: row.wh * 1000 }),
])('a schema that renames or computes values doubles no row (%#)', async (change) => {
  await serveSchema((row) => ({ value: change(row) }))
  const line = `${typed} --tag meter:a`
  await goethe(line, table('1:5 2:5'))
  for (const more of ['', '--resume', '--resume --add'])
    expect((await goethe(`${line} ${more}`, table('2:5 2:6 3:5'))).stderr).toContain(
      'may be imported',
    )
  for (const more of ['--resume', '--resume --add'])
    expect(
      (await goethe(`${line} ${more} --allow-changed`, table('2:6 2:5 3:5'))).stderr,
    ).toContain('cannot tell which of them is new')
  await goethe(`${line} --resume-after 0 --allow-changed`, table('1:5 2:5 2:6 3:5'))
  await goethe(`${typed} --tag meter:b`, table('1:5'))
  expect(await days()).toBe('1 2 2 3 1')
})

test('the advice after a part of a backfill doubles no row behind a schema', async () => {
  await serveSchema((row) => ({ value: { energy: Number(row.wh) } }))
  await goethe(typed, table('2:0'))
  const rows = Array.from({ length: 6000 }, (_, at) => `1:${at}`)
  const input = table(`${rows.join(' ')} 2:7`)
  const { stderr } = await goethe(typed, input)
  const words = printedCommand(stderr)!
  for (const text of [stderr, (await runGoethe(words, { input })).stderr])
    expect(text).toMatch(/may be imported.*\n.*add both --allow-changed and --add/)
  await runGoethe([...words, '--allow-changed', '--add'], { input })
  expect(await stored('time')).toHaveLength(6002)
})

test('behind a schema, a row that differs in outer white space is not skipped', async () => {
  await serveSchema((value) => ({ value }))
  await goethe(typed, table('1:5'))
  expect((await goethe(`${typed} --resume --add`, table('1:"5 "'))).stderr).toContain(
    'may be imported',
  )
  await goethe(`${typed} --resume`, table('1:5 1:"5 "'))
  expect(await days()).toBe('1 1')
})
