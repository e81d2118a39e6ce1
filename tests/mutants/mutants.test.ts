import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../../scripts/support/run.ts'
import { mutate, otherPromises } from './mutant.js'
import { readMutants } from './read-mutants.js'
import { testFilesIn } from './test-files.js'

const mutants = await readMutants()
const read = (file: string): string => readFileSync(join(root, file), 'utf8')

it('the edit of each mutant fits in exactly one place', () => {
  const stale = mutants.flatMap((mutant) => {
    try {
      mutate(read(mutant.file), mutant)
      return []
    } catch (error) {
      return `tests/mutants/lists/${mutant.list}.ts: ${mutant.name}: ${(error as Error).message}`
    }
  })
  expect(stale).toEqual([])
})

it('mutants name only tests that exist', () => {
  const files = new Set(testFilesIn(root))
  expect(mutants.flatMap(({ tests }) => tests).filter((file) => !files.has(file))).toEqual([])
})

it('each mutant has a name of its own', () => {
  const names = mutants.map(({ name }) => name)
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
})

it('each promise of docs/reference/guarantees.md has a mutant, and each mutant a promise', () => {
  const parts = read('docs/reference/guarantees.md').split(/\n\s*\n/)
  const tables = parts.filter((part) => part.startsWith('| promise |'))
  const rows = tables.flatMap((table) => table.split('\n').slice(2))
  const promises = [...rows.map((row) => row.split('|')[1]!.trim()), ...otherPromises]
  expect(new Set(mutants.map(({ promise }) => promise))).toEqual(new Set(promises))
})
