import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { namelessTypes } from './nameless-types.ts'

const shared = "import { A } from './shared.js'; export declare function f(): A"

test.each([
  ['interface A {}; export declare function f(): A[]', ['A, used by f']],
  ['export interface A {}; export declare function f(): A', []],
  ['interface A {}; type B = { a: A }; export declare const c: B', ['A, used by B']],
  ['interface A {}; interface B { a: A }; export interface C extends B {}', ['A, used by B']],
  ['interface A {}; export declare class B { protected a: A }', []],
  [shared, ['A, used by f']],
  [`${shared}; import './other.js'`, []],
])('the nameless types of %s are %j', async (entry, expected) => {
  await using folder = await tempFolder()
  const pathOf = (name: string) => join(folder.path, `${name}.d.ts`)
  writeFileSync(pathOf('entry'), `${entry}; export {}`)
  writeFileSync(pathOf('shared'), 'export type A = { a: 1 }')
  writeFileSync(pathOf('other'), "export { A } from './shared.js'")
  const found = namelessTypes([pathOf('entry'), pathOf('other')])
  expect(found).toEqual(expected.map((text) => `${pathOf('entry')}: ${text}`))
})
