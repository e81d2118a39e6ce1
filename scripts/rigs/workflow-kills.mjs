// `npm run workflow-kills`: kills the workers of workflows, and checks that no run is lost or stuck, and that nothing
// is stored twice.
//
//     npm run workflow-kills                               30 rounds on PostgreSQL, and 30 on a cluster
//     npm run workflow-kills -- --way cluster --rounds 4
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { run } = await import('../support/run.mjs')
const { setUp } = await import('../build/set-up.mjs')

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
const program = await bundleSources('workflows')
await run(process.execPath, [program, ...process.argv.slice(2)], { loud: true })
