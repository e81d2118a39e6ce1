import { GoetheError } from '@goethe/core'

/** A store throws this if the program's code has ended the transaction. Later statements then took effect alone. */
export class EndedTransaction extends Error {}

export function brokenError(name: string): GoetheError {
  return new GoetheError(
    'GOETHE_OPERATION',
    `A transaction of projection '${name}' ended inside 'apply', 'create' or 'publish', so its read ` +
      'model may have only some of the changes. Do not commit, roll back, or ignore an error that ' +
      "rolls back; then give the projection a higher 'version'",
  )
}
