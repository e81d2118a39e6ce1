import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeEach, expect, test } from 'vitest'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

const execute = promisify(execFile)
const url = new URL('open-log.mjs', import.meta.url).href
let directory: string

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'goethe-recipes-'))
  return () => rmSync(directory, { recursive: true, force: true })
})

/** Runs a program in the directory, and returns what it prints. */
async function output(program: string, path = join(directory, 'my-log')): Promise<string> {
  const args = ['--input-type=module', '--eval', program]
  const env = { ...process.env, LOG_DIRECTORY: path }
  return (await execute(process.execPath, args, { cwd: directory, env })).stdout.trim()
}

test('a module that is loaded twice opens one log', async () => {
  const printed = output(`
    const modules = await Promise.all([import('${url}?1'), import('${url}?2')])
    const [first, second] = await Promise.all(modules.map(({ openLog }) => openLog()))
    console.log(modules[0] !== modules[1], first === second)
  `)
  expect(await printed).toBe('true true')
})

test('a relative path is refused, because a build may delete it', async () => {
  const printed = output(`await (await import('${url}')).openLog()`, './my-log')
  await expect(printed).rejects.toThrow('LOG_DIRECTORY must be an absolute path')
})

test('after a failed attempt, the next call opens the log', async () => {
  writeFileSync(join(directory, 'my-log'), 'a file where the directory should be')
  const printed = output(`
    import { rmSync } from 'node:fs'
    import { openLog } from '${url}'
    const failed = await openLog().catch(() => 'failed')
    rmSync('my-log')
    console.log(failed, (await openLog()).status().writable)
  `)
  expect(await printed).toBe('failed true')
})
