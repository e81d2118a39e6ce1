// `npm run bench`: installs and builds what is missing, and then runs the benchmarks. Arguments
// after `npm run bench --` go to the benchmarks. `--help` lists them.
import { join } from 'node:path'
import { root, runTool } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

await runTool('tsup/dist/cli-default.js', ['--silent'], { cwd: join(root, 'bench') })
await import('../../bench/dist/main.js')
