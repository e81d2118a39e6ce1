// `npm run platforms`: runs the packed package under the tools and on the platforms that docs/reference/platforms.md names.
// Each step installs its tool into a project of its own, so `npm test` leaves this to a workflow.
//
//     npm run platforms                       all steps
//     npm run platforms -- yarn wine          only these
//     npm run platforms -- yarn --keep DIR    keeps the projects, in a folder outside the clone
import { setUpTools } from '../build/set-up.ts'
import { pack } from '../smoke/project.ts'
import { runChecks } from '../smoke/run-checks.ts'
import { checks } from './checks.ts'

await runChecks(checks, {
  setUp: async () => [await setUpTools()],
  pack,
  maySkip: process.env['CI'] !== 'true',
})
