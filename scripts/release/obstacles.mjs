// Checks that a checkout is ready to be published.
import { run } from '../support/run.mjs'
import { releaseSettings } from './settings.mjs'

/**
 * @typedef {object} ReleaseState
 * @property {string} version of the package `goethe`
 * @property {string[]} tags of the commit
 * @property {boolean} hasChanges that are not committed
 * @property {string | undefined} repository its URL in package.json
 * @property {string | undefined} workflowRepository `owner/name`, if a workflow of GitHub releases
 */

/**
 * Returns a sentence for each reason not to publish.
 *
 * @param {ReleaseState} state
 */
export function obstacles({ version, tags, hasChanges, repository, workflowRepository }) {
  const named = repository
    ?.replace(/(\.git)?\/?$/, '')
    .split(/[/:]/)
    .slice(-2)
    .join('/')
  return [
    hasChanges && 'Some changes are not committed.',
    !tags.includes(`v${version}`) && `The commit lacks the tag v${version}.`,
    !named && 'Trusted publishing needs the repository: run `npm pkg set repository.url=URL`.',
    Boolean(named && workflowRepository) &&
      named !== workflowRepository &&
      `The repository in package.json must be ${workflowRepository}, where this workflow runs.`,
  ].filter((obstacle) => obstacle !== false)
}

/** @returns {Promise<ReleaseState>} */
export async function releaseState() {
  const { version, repository } = releaseSettings()
  return {
    version,
    repository,
    workflowRepository: process.env['GITHUB_REPOSITORY'],
    tags: (await run('git', ['tag', '--points-at', 'HEAD'])).split('\n'),
    hasChanges: (await run('git', ['status', '--porcelain'])) !== '',
  }
}
