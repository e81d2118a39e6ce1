import { expect, test } from 'vitest'
import { isQuick, samples, slowUnits, testFilesIn } from './quick-tests.mjs'
import { releaseTests } from './release-tests.mjs'

test('a new file is quick only if it is a unit test', () => {
  const paths = ['new.test.ts', 'new.int.test.ts', 'new.e2e.test.ts']
  expect(paths.filter((name) => isQuick(`packages/core/src/${name}`))).toEqual(['new.test.ts'])
})

test('the lists name only files that exist', () => {
  const files = testFilesIn('packages', 'examples', 'build-settings', 'scripts', 'tests')
  const isStale = (start: string): boolean => !files.some((path) => path.startsWith(start))
  expect([...samples, ...slowUnits, ...releaseTests].filter(isStale)).toEqual([])
})
