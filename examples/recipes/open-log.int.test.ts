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
async function output(program: string): Promise<string> {
  const args = ['--input-type=module', '--eval', program]
  return (await execute(process.execPath, args, { cwd: directory })).stdout.trim()
}

test('a module that is loaded twice opens one log', async () => {
  const printed = output(`
    const modules = await Promise.all([import('${url}?1'), import('${url}?2')])
    const [first, second] = await Promise.all(modules.map(({ openLog }) => openLog()))
    console.log(modules[0] !== modules[1], first === second)
  `)
  expect(await printed).toBe('true true')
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
