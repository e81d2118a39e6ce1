// `npm run postgres-server-kills`: kills and restarts three servers on PostgreSQL under load, crashes the database, and
// checks that nothing is lost, doubled or out of order.
//
//     npm run postgres-server-kills                           60 rounds
//     npm run postgres-server-kills -- --rounds 12
//     npm run postgres-server-kills -- --clients ../earlier   with the clients of another built checkout
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { run } = await import('../support/run.mjs')
const { setUp } = await import('../build/set-up.mjs')

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
const program = await bundleSources('postgres-servers')
await run(process.execPath, [program, ...process.argv.slice(2)], { loud: true })
