import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../support/run.ts'

const config = readFileSync(join(root, 'tsconfig.base.json'), 'utf8')
const paths: Record<string, [string]> = JSON.parse(config.replaceAll(/^ *\/\/.*$/gm, ''))
  .compilerOptions.paths
// The compiler takes the declarations of this package, because its sources need the types of Node.js.
paths['@goethe/directory-lock'] = ['./packages/directory-lock/src/index.ts']

/**
 * The source file of each entry point of the packages. Longer names come first, because an alias of
 * vitest also matches what follows it.
 */
export const sourcePaths = Object.fromEntries(
  Object.entries(paths)
    .filter(([name]) => name.startsWith('@goethe/'))
    .sort(([one], [other]) => other.length - one.length)
    .map(([name, [path]]) => [name, join(root, path)]),
)
