import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

/** Runs a program that does not close its log, and returns what it prints. */
async function run(code: string, server: PostgresServer): Promise<string> {
  const program = `import { openPostgresLog } from 'goethe/postgres'
    const log = await openPostgresLog('${server.address}')
    ${code}`
  const cwd = fileURLToPath(new URL('.', import.meta.url))
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--input-type=module', '--eval', program],
    { cwd },
  )
  return stdout.trim()
}

test.skipIf(!hasPostgres)('a function ends by itself, and can append what is due', async () => {
  await using server = await PostgresServer.start()
  const schedule = `await log.schedule('mails', 'now', { key: 'a', delayMs: 0 })
    await log.schedule('mails', 'later', { key: 'b', delayMs: 86_400_000 })`
  expect(await run(schedule, server)).toBe('')
  const due = `await log.appendDue()
    console.log((await log.read('mails').toArray()).map((event) => event.text()))`
  expect(await run(due, server)).toBe("[ 'now' ]")
})

test('the entry loads only pg, and no code of the server or of the directory', () => {
  const files = new Set([new URL('../../bundle/dist/postgres.js', import.meta.url).href])
  const packages = new Set<string>()
  const sources = new Set<string>()
  for (const file of files) {
    const code = readFileSync(new URL(file), 'utf8')
    for (const [, name = ''] of code.matchAll(
      /(?:^import |^import .* from |^\} from |import\()"([^"]+)"/gm,
    )) {
      if (name.startsWith('.')) files.add(new URL(name, file).href)
      else packages.add(name)
    }
    for (const [, name = ''] of code.matchAll(/^\/\/ \.\.\/packages\/([^/]+)\//gm))
      sources.add(name)
  }
  expect(packages).toEqual(new Set(['pg']))
  expect(sources).toEqual(new Set(['core', 'postgres']))
})
