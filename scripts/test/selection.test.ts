import { expect, test } from 'vitest'
import { ciPassages, isInCi, isQuick, quickPassages } from './selection.ts'
import { allTestFiles } from './test-files.ts'

test.each([
  { name: 'new.test.ts', quick: true, ci: true },
  { name: 'new.slow.test.ts', quick: false, ci: true },
  { name: 'new.int.test.ts', quick: false, ci: true },
  { name: 'new.e2e.test.ts', quick: false, ci: false },
])('the name $name decides which commands run a new file', ({ name, quick, ci }) => {
  const path = `packages/core/src/${name}`
  expect({ quick: isQuick(path), ci: isInCi(path) }).toEqual({ quick, ci })
})

test('the lists name only files that exist', () => {
  const files = allTestFiles()
  expect([...quickPassages, ...ciPassages].filter((path) => !files.includes(path))).toEqual([])
})
