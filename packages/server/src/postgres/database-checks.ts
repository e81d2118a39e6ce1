/** Runs the checks of `goethe doctor` with the server's own user. */
import { isGoetheError } from '@goethe/core'
import { type Finding, bad } from '@goethe/core/internal/support'
import { connectionFinding, logFindings } from '@goethe/postgres/served'
import type { Inspected } from './database-watch.js'

/** Callers share a running check, because it uses the one connection of the health checks. */
export function databaseChecks(
  location: { address: string; schema: string },
  audit: () => Promise<Inspected>,
): () => Promise<Finding[]> {
  let running: Promise<Finding[]> | undefined
  const check = async (): Promise<Finding[]> => {
    try {
      const state = await audit()
      return [
        connectionFinding(location.address, state),
        ...logFindings(location.schema, state, state.log),
      ]
    } catch (error) {
      // The error of a driver may quote the address with its secrets.
      const message = isGoetheError(error, 'GOETHE_UNAVAILABLE')
        ? 'The server cannot reach its database.'
        : 'The server cannot use the log in its database.'
      return [bad('database', message, 'The log messages of the server name the cause.')]
    }
  }
  return () => (running ??= check().finally(() => (running = undefined)))
}
