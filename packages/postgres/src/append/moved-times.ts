/**
 * Version 6 of the schema takes the id of an event for its time, so an event that arrives out of order gets a later
 * time. If that would be more than a minute later, the log refuses the append, and asks for the upgrade.
 */
import { type AppendPart, type GoetheError, dateOf, isFarFrom } from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import type { Database } from '../database/database.js'
import { outdatedSchema, timesVersion } from '../database/versions.js'
import type { CheckedAppend } from './append-check.js'

/**
 * False if the appends need no look at the log. A time of the last minute moves far only after a clock was ahead, and
 * that must not stop a service. GOETHE_CLOCK_BEHIND tells of it.
 */
export function mayMoveTimes(
  { database, clock }: LogContext,
  appends: readonly CheckedAppend[],
): boolean {
  if (database.schemaVersion >= timesVersion) return false
  const now = clock.now()
  return appends.some(({ parts }) => parts.some(({ time = now }) => isFarFrom(now, time)))
}

/** For each append, the error if the log would move one of its times. They follow each other after `lastId`. */
export function refusalsOfMoves(
  { database, clock }: LogContext,
  appends: readonly CheckedAppend[],
  lastId: bigint,
): (GoetheError | undefined)[] {
  const now = clock.now()
  return appends.map(({ parts }) => {
    let latest = lastId
    for (const part of parts) {
      const { time = now, payloads } = part
      if (payloads.length === 0) continue
      if (isFarFrom(latest, time) && isFarFrom(now, time)) return refusalOf(database, part, time)
      if (time > latest) latest = time
    }
    lastId = latest
    return undefined
  })
}

/**
 * The append with a condition that never holds. The log looks for a repetition first, so a retry with an idempotency
 * key or a producer still gets its receipt.
 */
export function onlyIfRepeated({ parts: [first, ...others], bytes }: CheckedAppend): CheckedAppend {
  return { parts: [{ ...first!, expect: -1 }, ...others], bytes }
}

function refusalOf(database: Database, { topic }: AppendPart, time: bigint): GoetheError {
  const subject = `An event of topic '${topic}' with the time ${dateOf(time).toISOString()} is out of order, which`
  const versions = { needed: timesVersion, found: database.schemaVersion }
  return outdatedSchema(subject, database.schema, versions)
}
