// `npm run coverage`: runs the quick tests, or those that the arguments select, and reports which lines
// of the packages they have run.
import { setUpTools } from '../build/set-up.ts'
import { quickly } from './selection.ts'
import { describeCounts, runTests } from './run-tests.ts'
import { setUpForTests } from './set-up-for-tests.ts'

const usage = `npm run coverage                    the coverage of the quick tests
npm run coverage -- packages/store  the coverage of the tests that vitest selects with these arguments`

// pnpm passes the separator on, and vitest would ignore what follows it.
const filters = process.argv.slice(2).filter((word) => word !== '--')
if (filters.includes('--help') || filters.includes('-h')) {
  console.log(usage)
  process.exit(0)
}

const isQuickRun = filters.length === 0
const reports = isQuickRun ? [await setUpTools()] : await setUpForTests(filters)
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

// Plain `--coverage` would replace options such as `--coverage.include`.
const args = [...filters, '--coverage.enabled']
const counts = await runTests(args, isQuickRun ? quickly : {})
console.log(`\n${describeCounts(counts)}`)
if (counts.passed > 0) console.log('Open coverage/index.html to see each file.')
if (counts.failed > 0) process.exitCode = 1
