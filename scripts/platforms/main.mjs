// `npm run platforms`: runs the packed package under the tools and on the platforms that docs/reference/platforms.md names.
// Each step installs its tool into a project of its own, so `npm test` leaves this to a workflow.
//
//     npm run platforms                       all steps
//     npm run platforms -- yarn wine          only these
//     npm run platforms -- yarn --keep DIR    keeps the projects, in a folder outside the clone
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUpTools } = await import('../build/set-up.mjs')
const { pack } = await import('../smoke/project.mjs')
const { runChecks } = await import('../smoke/run-checks.mjs')
const { checks } = await import('./checks.mjs')

await runChecks(checks, {
  setUp: async () => [await setUpTools()],
  pack,
  maySkip: process.env['CI'] !== 'true',
})
