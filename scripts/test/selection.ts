// Which test files each command runs. `npm test` runs the quick tests. `.ci/run` runs all unit and .int files, and a short
// list of .e2e files. `npm test -- --all` adds the others, except the part `browser-suites`.
// Paths begin at the root of the repository, and have slashes.
import { join } from 'node:path'
import { root } from '../support/run.ts'
import { runsOnSources } from './set-up-for-tests.ts'

/** The quick tests include these .int files, which show that the parts work together. */
export const quickPassages = [
  'packages/core/conformance/memory-level.int.test.ts',
  'packages/store/src/open-log.int.test.ts',
  'packages/client/src/web/web-client.int.test.ts',
  'packages/cli/src/commands/commands.int.test.ts',
]

/** The .e2e files of `.ci/run`: one passage through each way to run the log. The step `git-install` is one more. */
export const ciPassages = [
  'tests/model/model.e2e.test.ts',
  'packages/cli/src/main.e2e.test.ts',
  'tests/server/server-process.e2e.test.ts',
  'tests/cluster/fail-over.e2e.test.ts',
  'tests/kills/sharing/kills.e2e.test.ts',
  'tests/kills/postgres/kills.e2e.test.ts',
  'examples/webhooks/kills-postgres.e2e.test.ts',
  'tests/browser/console.e2e.test.ts',
  // It runs the commands of the README.
  'examples/snippets/commands.e2e.test.ts',
]

/** The steps of main.ts that install the programs for the files of `.ci/run`. */
export const ciNeeds = ['etcd', 'postgresql', 'nginx', 'kubernetes', 'chromium']

/** A unit test is quick unless it needs the built packages, or its name says that it is slow. */
export function isQuick(path: string) {
  if (/\.(slow|int|e2e)\.test\.ts$/.test(path)) return quickPassages.includes(path)
  return runsOnSources(join(root, path))
}

export function isInCi(path: string) {
  return !path.endsWith('.e2e.test.ts') || ciPassages.includes(path)
}

/** With these, vitest.config.ts selects the quick files, and random tests make a tenth of their runs, with the seeds of CI. */
export const quickly = { GOETHE_TEST_QUICK: 'true', GOETHE_TEST_RUNS: '0.1' }
