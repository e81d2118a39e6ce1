import { isAbsolute, relative, sep } from 'node:path'
import { root } from '../support/run.mjs'

/**
 * A run that starts in a folder of the repository has only the tests of that folder. Returns the start of their
 * paths, such as `packages/cli/`. It is empty in the root, and outside the repository.
 */
export function chosenFolder() {
  const path = relative(root, process.cwd()).replaceAll(sep, '/')
  return path === '' || path.startsWith('..') || isAbsolute(path) ? '' : `${path}/`
}
