// Which test files plain `npm test` runs. It must end within five minutes on two cores, so it runs
// the unit tests and a few others. CI runs all files.
import { join, relative } from 'node:path'
import { root } from '../support/run.mjs'
import { filesIn } from '../support/unless-done.mjs'

/** These tests of a higher level show that the parts work together. */
export const samples = [
  // The conformance suite runs once, through a client and a server.
  'packages/client/src/conformance.int.test.ts',
  'packages/postgres/src/pglite.int.test.ts',
  'packages/cli/src/commands/commands.int.test.ts',
  'packages/client/src/web/web-client.int.test.ts',
  'packages/store/src/open-log.int.test.ts',
  'examples/snippets/tables.int.test.ts',
]

/** These unit tests repeat their work for thousands of events or seeds. */
export const slowUnits = [
  'examples/ledger/releases/',
  'packages/cluster/simulation/',
  'packages/core/src/level/cursor/many-',
  'packages/core/src/level/backlog/waiting-count.',
  'packages/core/src/level/store/deletion-notes.',
  'packages/core/src/level/upkeep/merges/block-merges.',
]

/** @param {string} path one that `testFilesIn` has returned */
export function isQuick(path) {
  if (/\.(int|e2e)\.test\.ts$/.test(path)) return samples.includes(path)
  return !slowUnits.some((start) => path.startsWith(start))
}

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
