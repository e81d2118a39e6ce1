// `npm run postgres-kills`: kills and pauses the processes of a log in PostgreSQL, crashes the database, and checks
// that nothing is lost, doubled or out of order.
//
//     npm run postgres-kills                  100 rounds
//     npm run postgres-kills -- --rounds 12
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { run } = await import('../support/run.mjs')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
const program = await bundleSources('postgres')
await run(process.execPath, [program, ...process.argv.slice(2)], { loud: true })
