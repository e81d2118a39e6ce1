// `npm run mutants`: puts plausible bugs into a copy of the sources, and reports which test notices each.
// Arguments after `npm run mutants --` go to tests/mutants/main.ts. `--help` lists them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUpTools } = await import('../build/set-up.mjs')
const { startThriftyProcesses } = await import('../support/thrifty-processes.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
startThriftyProcesses()
await import('../test/use-source-hooks.mjs')
await import(new URL('../../tests/mutants/main.ts', import.meta.url).href)
