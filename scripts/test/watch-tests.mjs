// `npm run test:watch`: runs tests again whenever code that they use changes. Arguments after `npm
// run test:watch --` go to vitest.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { runTool } = await import('../support/run.mjs')
const { setUpForTests } = await import('./set-up-for-tests.mjs')

const filters = process.argv.slice(2)
const reports = await setUpForTests(filters)
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
await runTool('vitest/vitest.mjs', ['watch', ...filters], { loud: true }).catch(() => {
  process.exitCode = 1
})
