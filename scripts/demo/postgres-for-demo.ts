import { startTemporaryPostgres } from '../programs/temporary-postgres.ts'
import { Skip } from '../support/run.ts'

/**
 * Starts a temporary PostgreSQL that stops with this process, and returns its address. Ends the process if that is impossible.
 *
 * @param script the name of the demo in package.json, for the advice
 */
export async function postgresForDemo(script: string) {
  const server = await startTemporaryPostgres().catch((error) => {
    if (!(error instanceof Skip)) throw error
    console.error(`PostgreSQL is missing, and cannot be installed: ${error.message}
Install it (apt-get install postgresql, or brew install postgresql), or name a database:
  npm run ${script} -- postgres://user:password@host/database`)
    process.exit(1)
  })
  process.once('exit', () => server.stop())
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
  return server.address
}
