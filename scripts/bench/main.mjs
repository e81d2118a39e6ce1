// `npm run bench`: installs and builds what is missing, and then runs the benchmarks. Arguments
// after `npm run bench --` go to the benchmarks. `--help` lists them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { join } = await import('node:path')
const { root, runTool } = await import('../support/run.mjs')
const { setUp } = await import('../build/set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

await runTool('tsup/dist/cli-default.js', ['--silent'], { cwd: join(root, 'bench') })
await import('../../bench/dist/main.js')
