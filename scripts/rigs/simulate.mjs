// `npm run simulate`: builds the simulation of a cluster, and then runs it with several seeds.
// Arguments after `npm run simulate --` go to the simulation. `--help` lists them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { join } = await import('node:path')
const { pathToFileURL } = await import('node:url')
const { root, runTool } = await import('../support/run.mjs')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const cluster = join(root, 'packages/cluster')
const build = ['--config', 'tsup.simulation.config.ts', '--silent']
await runTool('tsup/dist/cli-default.js', build, { cwd: cluster })
await import(pathToFileURL(join(cluster, 'node_modules/.simulation/simulate.js')).href)
