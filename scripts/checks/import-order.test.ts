import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { packages } from '../build/set-up.ts'
import { root } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'
import { type Import, circlesOf, sourceImports } from './import-order.ts'

const imports = sourceImports()

/** The imports of the files whose paths match. */
function importsOf(pattern: RegExp): Import[] {
  const found = imports.filter(([from]) => pattern.test(from))
  if (found.length === 0) throw new Error(`No file that matches ${pattern} has an import`)
  return found
}

test('imports between packages, folders and files point one way', () => {
  expect(imports).toContainEqual(['server/src/goethe', 'server/src/identity'])
  expect(imports).toContainEqual(['server/src/goethe', 'core'])
  expect(circlesOf(imports)).toEqual([])
})

test("core's contract, and the entry points of its subjects, import only the contract", () => {
  const ofContract = importsOf(/^core\/src\/(contract\/|internal\/(?!level$))/)
  expect(ofContract.filter(([, to]) => !to.startsWith('core/src/contract/'))).toEqual([])
})

test('the plain log imports no plugin', () => {
  const ofPlainLog = importsOf(/^core\/src\/level\/(?!plugins\/|event-log$)/)
  expect(ofPlainLog).toContainEqual(['core/src/level/plain-log', 'core/src/level/hooks'])
  expect(ofPlainLog.filter(([, to]) => /\/level\/(plugins\/|event-log$)/.test(to))).toEqual([])
})

test('the engine in PostgreSQL imports only the contract of core, and no other package', () => {
  const outside = importsOf(/^postgres\/src\//).filter(([, to]) => !to.startsWith('postgres/'))
  expect(outside.filter(([, to]) => !/^core\/internal\/(?!level$)/.test(to))).toEqual([])
})

test("outside their folders, the server's stores are known only where it is put together", () => {
  const store = /^(server\/src\/(directory|cluster|postgres)\/|(store|cluster|postgres)(\/|$))/
  const entries = [
    'server/src/index',
    'server/src/store',
    'server/src/configured-store',
    'server/src/given-log',
  ]
  const others = importsOf(/^server\/src\//).filter(
    ([from]) => !store.test(from) && !entries.includes(from),
  )
  expect(others.filter(([, to]) => store.test(to))).toEqual([
    // `ServerDependencies` names this type.
    ['server/src/goethe', 'server/src/directory/disk-space'],
  ])
})

test.each([
  ['directory', /^(server\/src\/)?(cluster|postgres)(\/|$)/],
  ['postgres', /^(server\/src\/(directory|cluster)\/|(store|cluster|bucket)(\/|$))/],
  ['cluster', /^(server\/src\/)?postgres(\/|$)/],
])("the server's store in %s/ imports no store that it does not need", (folder, others) => {
  const ofStore = importsOf(new RegExp(`^server/src/${folder}/`))
  expect(ofStore.filter(([, to]) => others.test(to))).toEqual([])
})

test('the build settings import nothing else of the repository, and no build imports a script', () => {
  const matching = (paths: string[], pattern: RegExp): string[] =>
    paths.filter((path) => pattern.test(readFileSync(path, 'utf8')))
  expect(matching(filesIn(`${root}/build-settings`), /'(\.\.|@goethe)\//)).toEqual([])
  const configs = packages().map(({ folder }) => `${folder}/tsup.config.ts`)
  expect(matching(configs, /\/build-settings\//)).toEqual(configs)
  expect(matching(configs, /\/scripts\//)).toEqual([])
})

test('no source is a simulator or a suite of tests, or imports one', () => {
  const ofTests = /\b(simulation|conformance|tests-support)\b/
  expect(imports.filter((paths) => paths.some((path) => ofTests.test(path)))).toEqual([])
})

test("the root of core's sources has only the contract, the engine, the aids for tests and the entry points", () => {
  const names = readdirSync(new URL('../../packages/core/src', import.meta.url))
  const core = JSON.parse(
    readFileSync(new URL('../../packages/core/package.json', import.meta.url), 'utf8'),
  )
  const entries = Object.keys(core.exports)
    .filter((path) => path !== './internal/*')
    .map((path) => `${path === '.' ? 'index' : path.slice(2)}.ts`)
  const allowed = ['README.md', 'contract', 'internal', 'level', 'testing', ...entries]
  expect(names.filter((name) => !allowed.includes(name.replace('.test.', '.')))).toEqual([])
})

test.each<[string, Import, Import]>([
  ['two files', ['a/src/1', 'a/src/2'], ['a/src/2', 'a/src/1']],
  ['two folders', ['a/src/x/1', 'a/src/y/1'], ['a/src/y/2', 'a/src/x/2']],
  ['a folder and a file beside it', ['a/src/x/1', 'a/src/1'], ['a/src/1', 'a/src/x/2']],
  ['two packages', ['a/src/1', 'b'], ['b/src/1', 'a/testing']],
])('a circle of %s is found', (_parts, there, back) => {
  expect(circlesOf([there])).toEqual([])
  expect(circlesOf([there, back])).toEqual([[there.join(' imports '), back.join(' imports ')]])
})

test('a folder may import some files beside it, and be imported by others', () => {
  const mixed: Import[] = [
    ['a/src/store', 'a/src/store/1'],
    ['a/src/store/1', 'a/src/errors'],
  ]
  expect(circlesOf(mixed)).toEqual([])
})
