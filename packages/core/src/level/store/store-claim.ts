/**
 * Allows one log at a time on a database or sublevel. The mark is on the database object itself, so
 * that it also works between several copies of this package in one process.
 */
import type { AnyDatabase } from './database.js'
import { GoetheError } from '../../contract/errors.js'

/** The property of a root database that holds the prefixes of its open logs. */
const openLogs = Symbol.for('@goethe/core/open-logs')

/** Throws GOETHE_LOCKED if a log is already open there. */
export function claim(root: AnyDatabase, prefix: string): void {
  const open = claims(root)
  if (open.has(prefix)) {
    throw new GoetheError(
      'GOETHE_LOCKED',
      'This store is already open as an event log; use the open log, or close it first',
    )
  }
  open.add(prefix)
}

export function releaseClaim(root: AnyDatabase, prefix: string): void {
  claims(root).delete(prefix)
}

function claims(root: AnyDatabase): Set<string> {
  const holder = root as { [openLogs]?: Set<string> }
  if (holder[openLogs] === undefined) {
    Object.defineProperty(holder, openLogs, { value: new Set<string>() })
  }
  return holder[openLogs]!
}
