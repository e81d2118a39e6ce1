// `npm run postgres`: installs and builds what is missing, and then shows three processes on one log in
// PostgreSQL. It starts a temporary server, unless you name a database: npm run postgres -- postgres://…
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUp } = await import('../build/set-up.mjs')
const { Skip } = await import('../support/run.mjs')
const { startTemporaryPostgres } = await import('../programs/temporary-postgres.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const [address] = process.argv.slice(2)
const server =
  address === undefined
    ? await startTemporaryPostgres().catch((error) => {
        if (!(error instanceof Skip)) throw error
        console.error(`PostgreSQL is missing, and cannot be installed: ${error.message}
Install it (apt-get install postgresql, or brew install postgresql), or name a database:
  npm run postgres -- postgres://user:password@host/database`)
        process.exit(1)
      })
    : { address, stop() {} }

process.once('exit', () => server.stop())
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
const { showThreeProcesses } = await import('../../examples/postgres/three-processes.mjs')
process.exitCode = (await showThreeProcesses(server.address)) ? 0 : 1
