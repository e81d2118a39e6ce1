// `npm run build`: installs missing dependencies, and builds the packages that have changed.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUp } = await import('./set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exitCode = 1
