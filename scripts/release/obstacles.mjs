// Checks that a checkout is ready to be published.
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from '../support/run.mjs'
import { packages } from '../build/set-up.mjs'

/**
 * @typedef {object} ReleaseState
 * @property {string} version of the package `goethe`
 * @property {string[]} versions of the other packages
 * @property {string[]} changesets that no changelog has yet
 * @property {string[]} tags of the commit
 * @property {boolean} hasChanges that are not committed
 */

/**
 * Returns a sentence for each reason not to publish.
 *
 * @param {ReleaseState} state
 */
export function obstacles({ version, versions, changesets, tags, hasChanges }) {
  return [
    changesets.length > 0 && 'The changelogs lack some changesets: run `npx changeset version`.',
    versions.some((other) => other !== version) &&
      `Not all packages have the version ${version} of package.json.`,
    hasChanges && 'Some changes are not committed.',
    !tags.includes(`v${version}`) && `The commit lacks the tag v${version}.`,
  ].filter((obstacle) => obstacle !== false)
}

/** @returns {Promise<ReleaseState>} */
export async function releaseState() {
  return {
    version: JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version,
    versions: packages().map(({ manifest }) => manifest.version),
    changesets: readdirSync(join(root, '.changeset')).filter((name) => name.endsWith('.md')),
    tags: (await run('git', ['tag', '--points-at', 'HEAD'])).split('\n'),
    hasChanges: (await run('git', ['status', '--porcelain'])) !== '',
  }
}
