// `npm run smoke`: packs the package `goethe`, installs it into a new project, and uses it there as
// users do. It downloads Bun, Deno and Next.js, so `npm test` leaves it to releases and the workflow.
//
//     npm run smoke               all steps
//     npm run smoke -- bun deno   only these
import { describeCounts, runTests } from '../test/run-tests.ts'
import { setUp } from '../build/set-up.ts'
import { checkNext, checkNextOnPostgres } from './next.ts'
import { installPacked } from './project.ts'
import { type Checks, runChecks } from './run-checks.ts'
import { checkRuntime } from './runtimes.ts'

const checks: Checks = {
  snippets: ['Running the snippets of the docs', (project) => test('snippets.int', project)],
  bundles: ['Bundling for Node.js and browsers', (project) => test('tests/smoke/', project)],
  node: ['Running in Node.js', (project) => checkRuntime('node', project)],
  bun: ['Running in Bun', (project) => checkRuntime('bun', project)],
  deno: ['Running in Deno', (project) => checkRuntime('deno', project)],
  next: ['Building and starting the Next.js recipe', checkNext],
  'next-postgres': ['Running the Next.js recipe on PostgreSQL', checkNextOnPostgres],
}

await runChecks(checks, { setUp, pack: installPacked })

/** Runs tests that take the package from the project. */
async function test(filter: string, project: string) {
  const counts = await runTests([filter], { GOETHE_TEST_PROJECT: project })
  if (counts.failed > 0) throw new Error(describeCounts(counts))
  return describeCounts(counts)
}
