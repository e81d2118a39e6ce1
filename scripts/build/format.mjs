// `npm run format`: formats the code. Arguments after `npm run format --` go to oxfmt.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { runTool } = await import('../support/run.mjs')
const { setUpTools } = await import('./set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
await runTool('oxfmt/bin/oxfmt', process.argv.slice(2), { loud: true }).catch(() => {
  process.exitCode = 1
})
