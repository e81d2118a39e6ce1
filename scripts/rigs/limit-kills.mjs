// `npm run limit-kills`: kills processes whose workers share limits, and checks that live workers never exceed a limit
// and use at least 90 % of it.
//
//     npm run limit-kills                                  10 kills with a shared directory, and 10 with PostgreSQL
//     npm run limit-kills -- --way postgres --kills 2
//     npm run limit-kills -- --untimed                     checks only what does not depend on the machine's speed
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { run } = await import('../support/run.mjs')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
const program = await bundleSources('limits')
await run(process.execPath, [program, ...process.argv.slice(2)], { loud: true })
