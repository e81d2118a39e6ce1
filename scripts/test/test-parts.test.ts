import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { testFilesIn } from './quick-tests.mjs'
import { root } from '../support/run.mjs'
import { partOf, parts } from './test-parts.mjs'

const files = testFilesIn('packages', 'examples', 'tests')
const textOf = (path: string) => readFileSync(join(root, path), 'utf8')

test('each part has files', () => {
  expect(new Set(files.map(partOf))).toEqual(new Set(Object.keys(parts)))
})

test('the workflow has a job for each part', () => {
  const [, jobs] = /part:\s+\[([^\]]*)\]/.exec(textOf('.github/workflows/test.yml'))!
  expect(jobs!.match(/[\w-]+/g)).toEqual(expect.arrayContaining(['static', ...Object.keys(parts)]))
})

test.each([
  ['postgresql', /\bhasPostgres\b/],
  ['etcd', /\bhasEtcd\b/],
  ['chromium', /skipIf\(.*chromium/i],
])('each part whose tests need %s installs it', (program, use) => {
  const needing = files.filter((path) => use.test(textOf(path)))
  expect(needing).not.toEqual([])
  expect(needing.filter((path) => !parts[partOf(path)]!.needs.includes(program))).toEqual([])
})
