/**
 * Allows one log at a time on a database or sublevel. The mark is on the database object itself, so
 * that it also works between several copies of this package in one process.
 */
import type { EventEmitter } from 'events'
import type { AnyDatabase } from './database.js'
import { GoetheError } from '../../contract/errors.js'

/** The property of a root database that holds the prefixes of its open logs. */
const openLogs = Symbol.for('@goethe/core/open-logs')

/** The most listeners that a log adds to one event of its root database. */
const listenersPerLog = 3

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
  allowListeners(root, listenersPerLog)
}

export function releaseClaim(root: AnyDatabase, prefix: string): void {
  claims(root).delete(prefix)
  allowListeners(root, -listenersPerLog)
}

/** Keeps Node.js from warning of a leak if many sublevels have a log. The limit 0 means that there is none. */
function allowListeners(root: object, more: number): void {
  const emitter = root as Partial<EventEmitter>
  const limit = emitter.getMaxListeners?.() ?? 0
  if (limit > 0 && limit + more > 0) emitter.setMaxListeners?.(limit + more)
}

function claims(root: AnyDatabase): Set<string> {
  const holder = root as { [openLogs]?: Set<string> }
  if (holder[openLogs] === undefined) {
    Object.defineProperty(holder, openLogs, { value: new Set<string>() })
  }
  return holder[openLogs]!
}
