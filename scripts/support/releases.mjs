// The releases whose interfaces the present version must keep; see tests/released/README.md.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './run.mjs'

export const releasesFolder = join(root, 'tests/released/releases')

/**
 * Returns the path of a file in each release.
 *
 * @param {string} name
 */
export function releasedFiles(name) {
  return readdirSync(releasesFolder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((release) => join(releasesFolder, release.name, name))
}
