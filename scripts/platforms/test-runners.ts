// Runs the recipes of the manual, and tests/platforms/runners, under Vitest and Jest.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { run } from '../support/run.ts'
import { copyPrograms, newProject, recipe, writeFiles } from './project.ts'

const page = 'docs/2-build/testing.md'
const jestPage = 'docs/reference/platforms.md'
const libraries = ['memory-level@3.1.0', '@electric-sql/pglite@0.6.4']
const timeoutMs = 60_000

export async function checkVitest(folder: string) {
  const project = await newProject(folder, 'vitest', ['vitest@5.1.2', 'jsdom@31.3.0', ...libraries])
  const test = {
    globals: true,
    environment: 'jsdom',
    setupFiles: ['./fake-timers.js'],
    testTimeout: timeoutMs,
    hookTimeout: timeoutMs,
  }
  writeCases(
    project,
    'vi',
    `// @vitest-environment node
    import { PGlite } from '@electric-sql/pglite'
    const database = await PGlite.create()`,
  )
  writeFiles(project, {
    'vitest.config.js': `export default ${JSON.stringify({ test })}`,
    'fake-timers.js': 'vi.useFakeTimers()',
    'empty-log.ts': recipe(page, '// your migrations'),
    'in-transaction.ts': recipe(page, 'function inTransaction'),
    'orders.test.ts': `// @vitest-environment node\n${recipe(page, 'a repeated order')}`,
  })
  const reporters = ['--reporter=default', '--reporter=json']
  return `${await passedTests(project, 'vitest/vitest.mjs', 'run', ...reporters)} tests`
}

export async function checkJest(folder: string, version: string) {
  const tools = [
    `jest@${version}`,
    `jest-environment-jsdom@${version}`,
    '@swc/core@1.16.32',
    '@swc/jest@0.2.39',
  ]
  const name = `jest-${Number.parseInt(version)}`
  const project = await newProject(folder, name, [...tools, ...libraries], 'commonjs')
  const environment = '/** @jest-environment ./pglite-environment.js */'
  for (const file of [
    'jest.config.js',
    'orders.test.js',
    'pglite-environment.js',
    'jsdom-setup.js',
  ]) {
    writeFiles(project, { [file]: recipe(jestPage, `// ${file}`) })
  }
  writeFiles(project, {
    'transaction.test.js': recipe(jestPage, environment),
    'fake-timers.js': 'jest.useFakeTimers()',
  })
  writeCases(project, 'jest', environment)
  const options = [
    '--json',
    `--testTimeout=${timeoutMs}`,
    `--cacheDirectory=${folder}/${name}-cache`,
  ]
  let passed = 0
  for (const words of [
    ['orders.test', 'transaction.test'],
    ['cases.test', '--setupFilesAfterEnv=./fake-timers.js'],
    ['orders.test', 'memory-cases.test', '--env=jsdom', '--setupFiles=./jsdom-setup.js'],
  ]) {
    passed += await passedTests(project, 'jest/bin/jest.js', ...words, ...options)
  }
  return `${passed} tests`
}

/**
 * Writes a file of tests for each kind of log.
 *
 * @param withPGlite the first lines of a file in which `database` is a PGlite
 */
function writeCases(project: string, timers: 'vi' | 'jest', withPGlite: string) {
  copyPrograms(project, 'runners/cases.js')
  const openers = {
    memory: `import { EventLog } from 'goethe/core'
      import { MemoryLevel } from 'memory-level'
      const open = () => EventLog.open(new MemoryLevel())`,
    directory: `import { mkdtempSync } from 'node:fs'
      import { openLog } from 'goethe'
      const open = () => openLog(mkdtempSync('log-'))`,
    pglite: `${withPGlite}
      import { openPostgresLog } from 'goethe/postgres'
      const open = () => openPostgresLog(database)`,
  }
  for (const [kind, opener] of Object.entries(openers)) {
    const code = `${opener}\nimport { testLog } from './cases.js'\ntestLog(open, ${timers})`
    writeFiles(project, { [`${kind}-cases.test.js`]: code })
  }
}

/**
 * Throws if a test fails.
 *
 * @param runner its path below node_modules
 */
async function passedTests(project: string, runner: string, ...words: string[]): Promise<number> {
  const line = [`node_modules/${runner}`, ...words, '--outputFile=results.json']
  await run(process.execPath, line, { cwd: project })
  return JSON.parse(readFileSync(join(project, 'results.json'), 'utf8')).numPassedTests
}
