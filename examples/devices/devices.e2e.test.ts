import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

test('the example prints what its page shows', async () => {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [
    join(import.meta.dirname, 'main.ts'),
  ])
  const page = await readFile(join(import.meta.dirname, 'README.md'), 'utf8')
  expect([stdout, stderr]).toEqual([/```text\n([^`]+)```/.exec(page)![1], ''])
})
