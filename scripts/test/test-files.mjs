import { join, relative } from 'node:path'
import { root } from '../support/run.mjs'
import { filesIn } from '../support/unless-done.mjs'

/**
 * Returns the paths of the test files in these folders, from the root of the repository and with slashes.
 *
 * @param {string[]} folders
 */
export function testFilesIn(...folders) {
  return folders
    .flatMap((folder) => filesIn(join(root, folder)))
    .filter((path) => path.endsWith('.test.ts'))
    .map((path) => relative(root, path).replaceAll('\\', '/'))
}

export function allTestFiles() {
  return testFilesIn('packages', 'examples', 'build-settings', 'scripts', 'tests')
}
