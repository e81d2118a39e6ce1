import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { type RunResult, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  return remove
})

const append = (options: string, input: string): Promise<RunResult> =>
  runGoethe(['append', 'a', '--data', data, ...options.split(' ').filter(Boolean)], { input })

const nested = (levels: number): string =>
  `{"type":"Deep","value":${'['.repeat(levels - 1)}${']'.repeat(levels - 1)}}`

const rowOf = (columns: number): string =>
  `${Array.from({ length: columns }, (_, column) => `c${column}`).join(',')}\n`

test.for([
  ['', 'VALUE\n'],
  ['', '{}\nVALUE'],
  ['--format json', 'VALUE'],
  ['--type-field type', 'VALUE\n'],
  ['--array-field items', '{"items":[VALUE]}'],
])('with the options [%s], %j may have 10,000 levels and no more', async ([options, text]) => {
  const input = (levels: number): string => text!.replace('VALUE', nested(levels))
  const { code, stderr } = await append(options!, input(10_001))
  expect([code, stderr]).toEqual([1, expect.stringContaining('more than 10,000 levels')])
  expect(await append(options!, input(10_000))).toMatchObject({ code: 0 })
})

test('brackets in a string are no levels, and --format lines stores any line', async () => {
  expect(await append('', JSON.stringify({ text: '['.repeat(20_000) }))).toMatchObject({ code: 0 })
  expect(await append('--format lines', nested(20_000))).toMatchObject({ code: 0 })
})

test('--skip-bad-rows leaves out a line with too many levels', async () => {
  const { stdout } = await append('--skip-bad-rows', `{}\n${nested(10_001)}\n{}\n`)
  expect(jsonLines(stdout)).toMatchObject([{ count: 2 }])
})

test('a table may have 100,000 columns and no more', async () => {
  expect(await append('--format csv', rowOf(100_000).repeat(2))).toMatchObject({ code: 0 })
  for (const [line, above] of ['', 'a,b\n'].entries()) {
    const { code, stderr } = await append('--delimiter ,', above + rowOf(100_001))
    expect(code).toBe(1)
    expect(stderr).toContain(`more than 100,000 columns, in the row at line ${line + 1}`)
  }
})

test('delimiters in a quoted value are no columns', async () => {
  const { stdout } = await append('--format csv', `a,b\n5" disk,"${'"",'.repeat(100_001)}"\n`)
  expect(jsonLines(stdout)).toMatchObject([{ count: 1 }])
})
