import type { ServerStatus } from '@goethe/client'
import { isGoetheError, silenceWarnings } from '@goethe/core'
import { type Finding, bad, good } from '@goethe/core/internal/support'
import { formatDuration } from '@goethe/core/internal/text'
import { notListed, trimFindings } from './doctor-trims.js'
import type { PostgresPlace } from '../opening/log-place.js'
import { databaseState, existingLog, toolOptions } from '../opening/open-postgres.js'
import { Failure, messageOf } from '../output/failure.js'

/** Checks a database, from the connection to the lock of its log. */
export async function* examinePostgres(place: PostgresPlace): AsyncGenerator<Finding> {
  const { shownAddress } = await import('@goethe/postgres')
  const { connectionFinding, logFindings } = await import('@goethe/postgres/served')
  const address = shownAddress(place.url)
  try {
    const state = await databaseState(place, { audit: true })
    yield connectionFinding(address, state)
    const findings = [...logFindings(place.schema, state, existingLog(place, state))]
    yield* findings
    // A log with a problem may not open, or may keep the command waiting.
    if (findings.every((finding) => finding.state !== 'bad')) yield* trimsIn(place)
  } catch (error) {
    if (error instanceof Failure) yield bad('database', `${error.message}.`, `${error.advice}.`)
    else if (isGoetheError(error, 'GOETHE_FORMAT'))
      yield bad('schema', `${messageOf(error)}.`, 'Use the release that your application uses.')
    else throw error
  }
}

async function* trimsIn({ url, schema }: PostgresPlace): AsyncGenerator<Finding> {
  const { openPostgresLog } = await import('@goethe/postgres')
  // The findings about the schema tell of its version.
  const endSilence = silenceWarnings('GOETHE_OLD_SCHEMA')
  try {
    const log = await openPostgresLog(url, { schema, createSchema: false, ...toolOptions })
    try {
      yield* trimFindings(log)
    } finally {
      await log.close()
    }
  } catch (error) {
    yield* notListed(error)
  } finally {
    endSilence()
  }
}

/** Checks what a server reports about its database, if it has one. */
export async function databaseFindings({ postgres, durability }: ServerStatus): Promise<Finding[]> {
  if (postgres === undefined) return []
  if (!postgres.isReachable) {
    return [
      bad(
        'database',
        'The server cannot reach its database.',
        'The log messages of the server name the cause.',
      ),
    ]
  }
  const { durabilityFinding, lockFinding } = await import('@goethe/postgres/served')
  return [
    good('database', `PostgreSQL answers the server in ${formatDuration(postgres.roundTripMs)}.`),
    good('schema', `The schema has version ${postgres.schemaVersion}.`),
    durabilityFinding({ ...postgres, fsync: durability !== 'os' }),
    lockFinding({ ...postgres, lockHolder: undefined }),
  ]
}
