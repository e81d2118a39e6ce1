// `npm run postgres`: installs and builds what is missing, and then shows three processes on one log in
// PostgreSQL. It starts a temporary server, unless you name a database: npm run postgres -- postgres://…
import { setUp } from '../build/set-up.ts'
import { postgresForDemo } from './postgres-for-demo.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const address = process.argv[2] ?? (await postgresForDemo('postgres'))
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
const { showThreeProcesses } = await import('../../examples/postgres/three-processes.mjs')
process.exitCode = (await showThreeProcesses(address)) ? 0 : 1
