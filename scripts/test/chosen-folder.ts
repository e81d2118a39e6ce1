import { isAbsolute, join, relative, sep } from 'node:path'
import { root } from '../support/run.ts'

/** Vitest needs these arguments in a folder of the repository, because it does not look for its configuration above it. */
export const vitestConfig = ['--config', join(root, 'vitest.config.ts')]

/**
 * A run that starts in a folder of the repository has only the tests of that folder. Returns the start of their
 * paths, such as `packages/cli/`. It is empty in the root, and outside the repository.
 */
export function chosenFolder() {
  const path = relative(root, process.cwd()).replaceAll(sep, '/')
  return path === '' || path.startsWith('..') || isAbsolute(path) ? '' : `${path}/`
}
