// `npm run mutants`: puts plausible bugs into a copy of the sources, and reports which test notices each.
// Arguments after `npm run mutants --` go to tests/mutants/main.ts. `--help` lists them.
import { setUpTools } from '../build/set-up.ts'
import { startThriftyProcesses } from '../support/thrifty-processes.ts'

if ((await setUpTools()).result !== 'ok') process.exit(1)
startThriftyProcesses()
await import('../test/use-source-hooks.ts')
await import(new URL('../../tests/mutants/main.ts', import.meta.url).href)
