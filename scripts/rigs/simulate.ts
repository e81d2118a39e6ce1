// `npm run simulate`: builds the simulation of a cluster, and then runs it with several seeds.
// Arguments after `npm run simulate --` go to the simulation. `--help` lists them.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root, runTool } from '../support/run.ts'
import { setUpTools } from '../build/set-up.ts'

if ((await setUpTools()).result !== 'ok') process.exit(1)
const cluster = join(root, 'packages/cluster')
const build = ['--config', 'tsup.simulation.config.ts', '--silent']
await runTool('tsup/dist/cli-default.js', build, { cwd: cluster })
await import(pathToFileURL(join(cluster, 'node_modules/.simulation/simulate.js')).href)
