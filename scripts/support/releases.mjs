// The releases whose interfaces the present version must keep; see tests/released/README.md.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './run.mjs'

export const releasesFolder = join(root, 'tests/released/releases')

/** Returns the names of the releases, such as `0.12`, from the oldest to the newest. */
export function releaseNames() {
  return readdirSync(releasesFolder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort(compareNames)
}

/**
 * Returns the path of a file in each release, from the oldest to the newest.
 *
 * @param {string} name
 */
export function releasedFiles(name) {
  return releaseNames().map((release) => join(releasesFolder, release, name))
}

/**
 * Returns the name of a new release: `0.13` for version 0.13.0, and `0.13.1` for its patch. Throws for
 * a prerelease, and for a version that is not newer than all releases.
 *
 * @param {string} version
 * @param {string[]} earlier the names of the releases
 */
export function nameOfNewRelease(version, earlier) {
  if (!/^\d+\.\d+\.\d+$/.test(version)) {
    throw new Error(
      `Version ${version} is a prerelease, so later versions need not keep its interfaces.`,
    )
  }
  const name = version.replace(/\.0$/, '')
  const last = earlier.findLast((release) => compareNames(release, name) >= 0)
  if (last !== undefined) {
    throw new Error(
      `Version ${version} is not newer than release ${last}. Set the new version in package.json first.`,
    )
  }
  return name
}

/**
 * @param {string} a
 * @param {string} b
 */
function compareNames(a, b) {
  return a.localeCompare(b, 'en', { numeric: true })
}
