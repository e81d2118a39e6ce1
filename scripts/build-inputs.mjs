import { join } from 'node:path'
import { root } from './run.mjs'
import { filesIn } from './unless-done.mjs'

const shared = [
  'scripts/class-names.mjs',
  'scripts/console-page.mjs',
  'scripts/declarations.mjs',
  'scripts/package-config.mjs',
  'tsconfig.base.json',
  'pnpm-lock.yaml',
]

/**
 * Returns the files on which the build of these folders depends.
 *
 * @param {string[]} folders
 */
export function buildInputs(...folders) {
  const sources = folders
    .flatMap(filesIn)
    .filter((path) => !/\.test\.ts$|[/\\]tests-support[/\\]/.test(path))
  return [...sources, ...shared.map((path) => join(root, path))]
}
