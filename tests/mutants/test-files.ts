/** The test files that may notice a mutant, and what they need. Paths begin at the root of the repository. */
import { join, relative } from 'node:path'
import { filesIn } from '../../scripts/support/unless-done.ts'

/** The check of the edits would notice each, so it is left out. */
export function testFilesIn(checkout: string): string[] {
  return ['packages', 'tests', 'examples']
    .flatMap((folder) => filesIn(join(checkout, folder)))
    .map((path) => relative(checkout, path).replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.test.ts') && !file.startsWith('tests/mutants/'))
}

/** Whether a test uses the built packages. The model bundles the sources itself. */
export function needsBuild(file: string): boolean {
  if (file.startsWith('tests/model/')) return false
  return !file.startsWith('packages/') || file.endsWith('.e2e.test.ts')
}

/** Returns the tests of the package that has this source, or all tests. The quick kinds come first. */
export function testsAround(
  source: string,
  files: readonly string[],
  scope: 'package' | 'all',
): string[][] {
  const folder = `${source.split('/', 2).join('/')}/`
  const rankOf = (file: string): number => {
    if (needsBuild(file)) return file.startsWith(folder) ? 3 : 5
    if (!file.startsWith(folder)) return 4
    return file.endsWith('.int.test.ts') ? 2 : 1
  }
  return (scope === 'package' ? [1, 2, 3] : [1, 2, 4, 3, 5])
    .map((rank) => files.filter((file) => rankOf(file) === rank))
    .filter((group) => group.length > 0)
}
