// Reads what the owner sets for a release, all of which is in the root's package.json.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../support/run.mjs'

/**
 * @typedef {object} ReleaseSettings
 * @property {string} name under which the package `goethe` is published
 * @property {string} version
 * @property {string | undefined} repository the URL that the published package gets
 */

/** @returns {ReleaseSettings} */
export function releaseSettings() {
  const { name, version, publishConfig, repository } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const url = typeof repository === 'string' ? repository : repository?.url
  return { name: publishConfig?.name ?? name, version, repository: url }
}
