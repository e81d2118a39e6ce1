import { join, relative } from 'node:path'
import { root } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'

/** Returns the paths of the test files in these folders, from the root of the repository and with slashes. */
export function testFilesIn(...folders: string[]) {
  return folders
    .flatMap((folder) => filesIn(join(root, folder)))
    .filter((path) => path.endsWith('.test.ts'))
    .map((path) => relative(root, path).replaceAll('\\', '/'))
}

export function allTestFiles() {
  return testFilesIn('packages', 'examples', 'build-settings', 'scripts', 'tests')
}
