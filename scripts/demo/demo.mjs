// `npm run demo`: installs and builds what is missing, and then runs the demo of a log embedded in
// a program. Arguments after `npm run demo --` go to the demo.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { fileURLToPath } = await import('node:url')
const { setUp } = await import('../build/set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const demo = new URL('../../examples/commits/demo.mjs', import.meta.url)
process.argv[1] = fileURLToPath(demo)
await import(demo.href)
