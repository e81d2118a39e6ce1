// Runs the table of the directory's lock in Bun or Deno, which do not use the lock's addon.
import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { fetchRuntime, quietEnvironment } from '../smoke/runtimes.ts'
import { root, run } from '../support/run.ts'
import { newProject } from './project.ts'

export async function checkLock(folder: string, runtime: 'bun' | 'deno') {
  const { file, args } = await fetchRuntime(runtime)
  const cwd = await newProject(folder, `lock-${runtime}`, ['classic-level@3'])
  cpSync(join(root, 'tests/platforms/lock'), cwd, { recursive: true })
  const printed = await run(file, [...args, 'table.mjs'], { cwd, env: quietEnvironment(cwd) })
  // A runtime can exit with 0 while the program still waits for a promise.
  assert.match(printed, /^\d+ rows\n$/)
  return printed.trim()
}
