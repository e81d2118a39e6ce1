// Checks that a checkout is ready to be published.
import { run } from '../support/run.ts'
import { releaseSettings } from './settings.ts'

interface ReleaseState {
  /** The version of the package `goethe`. */
  version: string
  /** The tags of the commit. */
  tags: string[]
  /** Whether some changes are not committed. */
  hasChanges: boolean
  /** The URL of the repository in package.json. */
  repository: string | undefined
  /** `owner/name`, if a workflow of GitHub releases. */
  workflowRepository: string | undefined
}

/** Returns a sentence for each reason not to publish. */
export function obstacles({
  version,
  tags,
  hasChanges,
  repository,
  workflowRepository,
}: ReleaseState) {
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

export async function releaseState(): Promise<ReleaseState> {
  const { version, repository } = releaseSettings()
  return {
    version,
    repository,
    workflowRepository: process.env['GITHUB_REPOSITORY'],
    tags: (await run('git', ['tag', '--points-at', 'HEAD'])).split('\n'),
    hasChanges: (await run('git', ['status', '--porcelain'])) !== '',
  }
}
