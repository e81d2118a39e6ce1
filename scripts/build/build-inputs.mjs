import { basename, join } from 'node:path'
import { root } from '../support/run.mjs'
import { filesIn } from '../support/unless-done.mjs'

const shared = [
  'build-settings/bundled-files.mjs',
  'build-settings/class-names.mjs',
  'build-settings/declarations.mjs',
  'build-settings/licence-notices.mjs',
  'build-settings/package-config.mjs',
  'package.json',
  'tsconfig.base.json',
  'pnpm-lock.yaml',
]

/**
 * The other packages whose sources a build contains: the web client, and the console's page.
 *
 * @type {Record<string, string[]>}
 */
const inlined = {
  client: ['core', 'directory-lock', 'protocol'],
  console: ['client', 'core', 'directory-lock', 'protocol', 'workflows'],
}

/**
 * Returns the files on which the build of a package depends.
 *
 * @param {string} folder
 */
export function packageInputs(folder) {
  const others = inlined[basename(folder)] ?? []
  return buildInputs(folder, ...others.map((name) => join(root, 'packages', name, 'src')))
}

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
