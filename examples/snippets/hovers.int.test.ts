// Checks the `@example` tags in the source, and what an editor shows for the common calls.
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { format } from 'node:util'
import { compileFunction } from 'node:vm'
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'
import { afterAll, describe, expect, test } from 'vitest'
import { root } from '../../scripts/support/run.ts'
import { filesIn } from '../../scripts/support/unless-done.ts'
import { type Hover, openEditor } from './editor.js'
import { failOnWarnings } from './fail-on-warnings.js'

failOnWarnings()

const contract = 'packages/core/src/contract/api/'

/** The variables that the examples in these files may use without declaring them. */
const contexts: Record<string, string> = {
  [contract]: "declare const log: import('goethe').EventLog",
  'packages/core/src/contract/batches/': `
    import { runBatches } from 'goethe'
    declare const log: import('goethe').EventLog`,
  'packages/core/src/contract/expiry/': `
    import { expireTopics } from 'goethe'
    declare const log: import('goethe').EventLog`,
  'packages/postgres/': `
    import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
    import { type SQL, sql } from 'drizzle-orm/sql/sql'
    declare const log: PostgresLog, event: string, client: import('pg').Client
    declare const transaction: { execute(query: SQL): Promise<unknown> }`,
  'packages/server/': `
    import { createHandler } from 'goethe/server'
    type Request = import('node:http').IncomingMessage & { user?: { isAdmin: boolean } }
    declare const log: import('goethe').EventLog, app: { use(path: string, handler: unknown): void }`,
}

const examples = ['bundle', 'packages']
  .flatMap((folder) => filesIn(join(root, folder)))
  .filter((path) => /(?<!\.d|\.test)\.ts$/.test(path))
  .flatMap((path) => examplesIn(relative(root, path).replaceAll('\\', '/')))

const openers = [
  ['goethe', "openLog('data')"],
  ['goethe', "openLog('data', { shared: true })"],
  ['goethe', "openLog('data', { bucket: 's3://bucket' })"],
  ['goethe/directory', "openLog('data')"],
  ['goethe/client', "connect('goethe://localhost')"],
  ['goethe/web', "connect('/log')"],
  ['goethe/postgres', "openPostgresLog('postgres://localhost')"],
] as const

const calls = [
  "log.append('a', 'b')",
  'log.appendAll([])',
  "log.schedule('a', 'b', { key: 'c' })",
  "log.read('a')",
  "log.seek('a', 'end')",
  "log.cursor('a', 'b')",
  "log.consumer('a', 'b')",
  'log.topics()',
  "log.describe('a')",
  "log.histogram('a')",
  'log.cursors()',
  "log.trim('a', { before: 1 })",
  "log.setRetention('a', null)",
  "log.deleteTopic('a')",
  'log.close()',
  'reader.toArray()',
  'reader.batches()',
  'cursor.read()',
  'cursor.commit({ id: 1n, sequence: 1 })',
  "cursor.seek('end')",
  'cursor.lag()',
  'cursor.position()',
  'worker.run(() => {})',
  'worker.close()',
]

const users = openers.map(([entry, opener]) => ({
  entry,
  opener,
  program: `
    import { ${nameOf(opener)} } from '${entry}'
    const log = await ${opener}
    const reader = log.read('a'), cursor = log.cursor('a', 'b'), worker = log.consumer('a', 'b')
    ${calls.join('\n')}`,
}))

const editor = openEditor([...examples, ...users].map(({ program }) => program))
afterAll(() => editor.close())

test.each(examples)('the example at $place compiles', ({ program }) => {
  expect(editor.errorsIn(program)).toEqual([])
})

test.each(examples.filter(({ file }) => file.startsWith(contract)))(
  'the example at $place runs on a log in memory',
  async ({ code }) => {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('orders', [{ data: 'Faust' }, { data: 'Egmont' }])
    await log.append('page-views', '/')
    await log.cursor('orders', 'reports').seek('end')

    const printed = await outputOf(code, log)

    expect(printed.length > 0).toBe(code.includes('console.log'))
    expect(printed).toEqual(expect.arrayContaining(code.match(/(?<=\/\/=> ).*/g) ?? []))
  },
)

describe.each(users)('with $opener from $entry', ({ opener, program }) => {
  const hoverOn = (call: string): Hover =>
    editor.hoverAt(program, program.indexOf(call) + call.indexOf('(') - 1)

  test.each([opener, ...calls])('the hover of %s has an example and a guide', (call) => {
    const hover = hoverOn(call)
    expect(hover.text).not.toBe('')
    expect(hover.tagged('example')).toEqual([expect.stringContaining(`${nameOf(call)}(`)])
    expect(examples.map(({ code }) => code)).toContain(
      hover.tagged('example')[0]?.replaceAll('\r', ''),
    )
    expect(hover.tagged('see').join()).toContain('goethe/docs/')
  })

  test('the hovers of append and commit list their errors', () => {
    expect(hoverOn('log.append(').tagged('throws').join()).toContain('GOETHE_CONFLICT')
    expect(hoverOn('cursor.commit(').tagged('throws').join()).toContain('GOETHE_FENCED')
  })

  test('the hover of lag says that it can write', () => {
    expect(hoverOn('cursor.lag(').text).toContain('The first call can write')
  })
})

function nameOf(call: string): string {
  return /\w+(?=\()/.exec(call)![0]
}

interface Example {
  file: string
  place: string
  code: string
  /** The code with its context. An example with an import gets none. */
  program: string
}

function examplesIn(file: string): Example[] {
  const text = readFileSync(join(root, file), 'utf8').replaceAll('\r\n', '\n')
  const context = Object.entries(contexts).find(([start]) => file.startsWith(start))?.[1] ?? ''
  return [...text.matchAll(/\* @example\b(.*?)(?=\* @|\*\/)/gs)].map((match) => {
    const code = match[1]!.replaceAll(/^ *\* ?/gm, '').trim()
    const line = text.slice(0, match.index).split('\n').length
    const program = code.startsWith('import ') ? code : `${context}\n${code}`
    return { file, place: `${file.split('/').slice(-2).join('/')}:${line}`, code, program }
  })
}

/** Runs an example. If it listens for a signal, it gets that signal after its first output. */
async function outputOf(code: string, log: EventLog): Promise<string[]> {
  const printed: string[] = []
  const listeners: (() => void)[] = []
  const once = (_signal: string, listener: () => void): void => void listeners.push(listener)
  const print = (...values: unknown[]): void => {
    printed.push(format(...values))
    for (const listener of listeners.splice(0)) setImmediate(listener)
  }
  const run = compileFunction(`return (async () => {\n${code}\n})()`, ['log', 'console', 'process'])
  await run(log, { log: print }, { once })
  return printed
}
