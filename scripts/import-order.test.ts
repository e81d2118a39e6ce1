import { expect, test } from 'vitest'
import { type Import, circlesOf, sourceImports } from './import-order.mjs'

test('imports between packages, folders and files point one way', () => {
  const imports = sourceImports()
  expect(imports).toContainEqual(['server/src/goethe', 'server/src/server-context'])
  expect(imports).toContainEqual(['server/src/goethe', 'core'])
  expect(circlesOf(imports)).toEqual([])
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
  const imports: Import[] = [
    ['a/src/store', 'a/src/store/1'],
    ['a/src/store/1', 'a/src/errors'],
  ]
  expect(circlesOf(imports)).toEqual([])
})
