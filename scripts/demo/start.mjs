// `npm start`: installs and builds what is missing, and then serves the log in ./goethe-data.
// Arguments after `npm start --` go to `goethe serve`.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { join } = await import('node:path')
const { pathToFileURL } = await import('node:url')
const { root } = await import('../support/run.mjs')
const { setUp } = await import('../build/set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

// Runs in this process, so that only the server receives Ctrl-C.
const goethe = join(root, 'packages/cli/dist/main.js')
process.argv.splice(1, 1, goethe, 'serve')
await import(pathToFileURL(goethe).href)
