// Runs once before the tests. It serves those who start vitest directly, because `npm test` has built already.
import type { TestProject } from 'vitest/node'
import { bundleState } from '../build/build-bundle.ts'
import { arePackagesBuilt, buildPackages } from '../build/set-up.ts'
import { runsOnSources } from './set-up-for-tests.ts'

/**
 * Builds the packages if a selected test needs them and there is no build. An outdated build gets only a warning,
 * because a new one takes up to a minute, and the change may not concern the test.
 */
export default async function ensureBuild(project: TestProject) {
  if (!project.isRootProject() || project.vitest.state.getPaths().every(runsOnSources)) return
  const state = arePackagesBuilt() ? bundleState() : 'missing'
  if (state === 'outdated') {
    console.warn(
      'These tests use a build that is older than the sources. To renew it, run `npm run build` in the root.',
    )
  } else if (state === 'missing' && (await buildPackages()).result !== 'ok') {
    throw new Error('These tests need the built packages, but the build has failed.')
  }
}
