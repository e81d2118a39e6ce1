// `npm run test:watch`: runs tests again whenever code that they use changes. Arguments after `npm
// run test:watch --` go to vitest.
import { runTool } from '../support/run.ts'
import { setUpForTests } from './set-up-for-tests.ts'

const filters = process.argv.slice(2)
const reports = await setUpForTests(filters)
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
await runTool('vitest/vitest.mjs', ['watch', ...filters], { loud: true }).catch(() => {
  process.exitCode = 1
})
