/** Errors for appends whose write failed, or that came after a failed write. */
import { GoetheError, type GoetheErrorCode, isGoetheError } from '../../contract/errors.js'
import { adviceOnQuota, reasonOf } from '../store/store-errors.js'

/**
 * Creates the error for a commit that the store did not write. If the store reports a GoetheError,
 * it is kept.
 */
export function writeFailure(cause: unknown): GoetheError {
  if (isGoetheError(cause)) return cause
  return new GoetheError(
    'GOETHE_WRITE_FAILED',
    `The store could not write a commit: ${reasonOf(cause)}. Its events are not ` +
      `visible. The log rejects appends until it is closed and opened again${adviceOnQuota(cause)}`,
    { cause },
  )
}

/** Codes that concern every write, not only the one that failed. */
const ofWholeStore: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_CLOSED',
  'GOETHE_FENCED',
  'GOETHE_NOT_LEADER',
  'GOETHE_READ_ONLY',
  'GOETHE_UNAVAILABLE',
  'GOETHE_WRITE_FAILED',
])

/**
 * Creates the error for works after a failed commit. The store never received them, so nothing was
 * done.
 */
export function refusalBehind(failure: GoetheError): GoetheError {
  if (ofWholeStore.has(failure.code)) return failure
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `Nothing was written, because an earlier commit failed with ${failure.code}. The log rejects ` +
      'appends until it is closed and opened again',
    { cause: failure },
  )
}

/** Creates the error for a store that declared to keep the order of its writes, but did not. */
export function outOfOrder(): Error {
  return new Error('an earlier write failed')
}
