import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/contract'

const inMemory =
  'For a log in memory, install memory-level and call EventLog.open(new MemoryLevel())'

/** Returns the path for the first argument of `openLog`. Throws an ArgumentError that names the right call. */
export function checkDirectory(directory: string | URL): string {
  const given = directory as { href?: unknown; supports?: unknown } | undefined
  if (given?.supports !== undefined) {
    throw refusal(`For an abstract-level database, call EventLog.open(database). ${inMemory}`)
  }
  const text = given?.href ?? directory
  if (typeof text !== 'string') {
    throw refusal(`It must be a path or a file URL; got ${describeValue(directory)}`)
  }
  if (text === ':memory:') throw refusal(inMemory)
  if (/^postgres(ql)?:\/\//.test(text)) {
    throw refusal("For a database, call openPostgresLog from 'goethe/postgres'")
  }
  // A log that exists under a path such as `file:/data` stays reachable by it.
  if (text === directory && (!text.startsWith('file://') || existsSync(text))) return text
  try {
    return fileURLToPath(text)
  } catch (error) {
    throw refusal(`${(error as Error).message}. For a server, call connect`)
  }
}

function refusal(advice: string): ArgumentError {
  return new ArgumentError(`openLog takes a directory. ${advice}`)
}
