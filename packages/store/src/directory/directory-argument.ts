import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'

const inMemory =
  'For a log in memory, install memory-level and call EventLog.open(new MemoryLevel())'

/** A scheme of one letter is a drive of Windows. */
const address = /^(file:|[a-z][a-z\d+.-]+:(\/\/|:memory:))/i

/** Returns the path for the first argument of `openLog`. Throws an ArgumentError that names the right call. */
export function checkDirectory(directory: string | URL): string {
  const given = directory as { href?: unknown; supports?: unknown } | undefined
  if (given?.supports !== undefined) {
    throw refusal(`For an abstract-level database, call EventLog.open(database). ${inMemory}`)
  }
  const text = given?.href ?? directory
  if (typeof text !== 'string' || text === '') {
    throw refusal(`It must be a path or a file URL; got ${describeValue(directory)}`)
  }
  if (text === ':memory:') throw refusal(inMemory)
  // A log that exists under a path such as `file:/data` stays reachable by it.
  if (text === directory && (!address.test(text) || existsSync(text))) return text
  if (!text.startsWith('file:/')) throw refusal(adviceFor(text))
  try {
    return fileURLToPath(text)
  } catch (error) {
    throw refusal((error as Error).message)
  }
}

/** The advice does not repeat the address, which may contain a password. */
function adviceFor(text: string): string {
  if (/(^|:)memory:/.test(text)) return inMemory
  if (text.startsWith('file:')) return "Write a relative path without 'file:'"
  return (
    "For a server, call connect. For PostgreSQL, call openPostgresLog from 'goethe/postgres'. " +
    "For a bucket, pass a directory and the option 'bucket'"
  )
}

function refusal(advice: string): ArgumentError {
  return new ArgumentError(`openLog takes a directory. ${advice}`)
}
