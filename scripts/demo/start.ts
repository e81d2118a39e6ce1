// `npm start`: installs and builds what is missing, and then serves the log in ./goethe-data.
// Arguments after `npm start --` go to `goethe serve`.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

// Runs in this process, so that only the server receives Ctrl-C.
const goethe = join(root, 'packages/cli/dist/main.js')
process.argv.splice(1, 1, goethe, 'serve')
await import(pathToFileURL(goethe).href)
