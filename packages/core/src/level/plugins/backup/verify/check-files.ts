import type { AbortSignalLike } from '../../../../contract/api/abort-signal.js'
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { abortedError, isGoetheError } from '../../../../contract/errors.js'
import { throwReadError } from '../../../store/store-errors.js'
import type { Store } from '../../../store/store.js'

/** Has the database check its files, if it can. Returns false if it is not safe to read entries. */
export async function* checkFiles(
  { root }: Store,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<VerifyStep, boolean> {
  const database = root.localCopy?.database ?? root
  if (signal?.aborted) throw abortedError(signal)
  if (database.verifyFiles === undefined) return true
  let isReadable = true
  try {
    for await (const { file, message, isFatal } of database.verifyFiles()) {
      if (signal?.aborted) throw abortedError(signal)
      if (isFatal) isReadable = false
      yield { type: 'problem', keyspace: 'meta', topic: undefined, key: '', file, message }
    }
  } catch (error) {
    if (isGoetheError(error)) throw error
    throwReadError(error)
  }
  return isReadable
}
