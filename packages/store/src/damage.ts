/** The errors for files whose bytes are not those that were written. */
import { GoetheError } from '@goethe/core'

/** What a check has found in a file. */
export interface FileProblem {
  readonly file: string
  readonly message: string
  /** True if the file is one of LevelDB, which may return anything from it, or end the process. */
  readonly isFatal: boolean
}

/** Creates the error for damage, with the remedy. */
export function damageError(what: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', `${what}. \`goethe repair\` saves what is intact`)
}

/** Creates the error that stops an open store. The finding may name keys, so it is a cause, which servers hide from callers. */
export function damagedTableError(finding: string): GoetheError {
  const { code, message } = damageError(`A table is damaged: ${finding}`)
  return new GoetheError(code, message, { cause: new Error(finding) })
}

export function damagedAt(path: string, offset: number, what: string): string {
  return `${path} is damaged at offset ${offset}: ${what}`
}

/** Describes a table that was damaged when LevelDB compacted it. */
export function copiedDamage(directory: string, table: string): string {
  return `LevelDB has copied the damaged table ${table} into the other tables in ${directory}`
}

export function missing(path: string): string {
  return `The store is damaged: ${path} is missing`
}

/** Shows a key: its text, and as a number the 8 bytes with which ids and times end it. */
export function describeKey(key: Uint8Array): string {
  const bytes = Buffer.from(key)
  const hasNumber = /[:!](?=.*[^ -~]).{8}$/s.test(bytes.toString('latin1'))
  if (!hasNumber) return JSON.stringify(bytes.toString())
  return JSON.stringify(
    `${bytes.subarray(0, -8).toString()}${bytes.subarray(-8).readBigUInt64BE()}`,
  )
}
