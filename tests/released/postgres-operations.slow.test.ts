import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { releasedFiles } from '../../scripts/support/releases.mjs'
import { promisesOfOperations } from './postgres-operations.js'
import { broken } from './promises.js'

const name = 'postgres-operations.txt'

// The test of the table compares it with the SQL, so this holds for the SQL too.
test('the operations of PostgreSQL keep all released keys, and need no new one', () => {
  const present = promisesOfOperations()
  const folder = process.env['GOETHE_TEST_KEEP_RELEASED']
  if (folder) writeFileSync(join(folder, name), `${present.join('\n')}\n`)
  const files = releasedFiles(name).filter((file) => existsSync(file))
  expect(files).not.toEqual([])
  const linesOf = (file: string): string[] => readFileSync(file, 'utf8').trimEnd().split('\n')
  expect(files.flatMap((file) => broken(linesOf(file), present))).toEqual([])
})
