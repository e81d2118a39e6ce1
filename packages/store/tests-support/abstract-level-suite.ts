/** Runs abstract-level's own test suite, which uses tape. */
import { once } from 'node:events'
import abstractLevelSuite from 'abstract-level/test/index.js'
import tape from 'tape'

interface Closable {
  close(): Promise<void>
}

/** Resolves to the failures and the number of assertions. */
export async function failuresOf(
  create: (options?: object) => Closable,
): Promise<[string[], number]> {
  const created: Closable[] = []
  const factory = (options?: object): Closable => {
    const database = create(options)
    created.push(database)
    return database
  }
  const test = tape.createHarness()
  const rows = test.createStream({ objectMode: true })
  const failures: string[] = []
  let title = ''
  let asserted = 0
  rows.on('data', (row: { type: string; name: string; ok?: boolean; error?: Error }) => {
    if (row.type === 'test') title = row.name
    if (row.type !== 'assert') return
    asserted++
    if (!row.ok) failures.push(`${title}: ${row.name} ${row.error?.message ?? ''}`)
  })
  // Tape's deep equality tells types apart by catching errors, whose stacks are expensive.
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  try {
    abstractLevelSuite({ test, factory })
    await once(rows, 'end')
  } finally {
    Error.stackTraceLimit = stackTraceLimit
    // The suite leaves hundreds of databases open, and makes some of them refuse to close.
    await Promise.allSettled(created.map((database) => database.close()))
  }
  return [failures, asserted]
}
