import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { internalClasses } from './internal-classes.ts'

const shared = "import { A } from './shared.js'"

test.each([
  ['declare class A {}; export declare class B { constructor(a: A) }', ['A']],
  ['export declare class A {}; export declare class B { constructor(a: A) }', []],
  [`${shared}; export declare function f(): A`, ['A']],
  [`${shared}; export type { A }`, []],
  [`${shared}; export declare class B extends A {}`, []],
])('the internal classes of %s are %j', async (entry, expected) => {
  await using folder = await tempFolder()
  const pathOf = (name: string) => join(folder.path, `${name}.d.ts`)
  writeFileSync(pathOf('entry'), `${entry}; export {}`)
  writeFileSync(pathOf('shared'), 'export declare class A {}')
  expect(internalClasses([pathOf('entry')])).toEqual(expected)
})
