/** Translates the errors of abstract-level into errors of the log. */
import { type DirectoryLockRefusal, describeLockHolder } from '@goethe/directory-lock'
import {
  GoetheError,
  type GoetheErrorOptions,
  damageError,
  isGoetheError,
} from '../../contract/errors.js'

const quotaAdvice =
  'Even a trim needs some room. So free other data of this site, or save the log with `exportTo`, close it, and ' +
  'clear its store. A retention keeps a log small'

/** Says why a store has failed. The errors of IndexedDB may have only a name. */
export function reasonOf(error: unknown): string {
  if (isOverQuota(error)) return 'the storage is full (QuotaExceededError)'
  const { name, message } = (error ?? {}) as Partial<Error>
  return message || name || String(error)
}

/** Returns the sentences to add to a message if the browser's storage is full. */
export function adviceOnQuota(error: unknown): string {
  return isOverQuota(error) ? `. ${quotaAdvice}` : ''
}

function isOverQuota(error: unknown): boolean {
  return (error as Partial<Error> | null)?.name === 'QuotaExceededError'
}

/** Throws the error for a failed read. */
export function throwReadError(error: unknown): never {
  const { code } = error as { code?: unknown }
  const message = reasonOf(error)
  if (code === 'LEVEL_CORRUPTION' || code === 'GOETHE_CORRUPT') {
    throw damageError(`The store is corrupt: ${message}`, { cause: error })
  }
  // The code of a DOMException is a number.
  if (typeof code === 'string' && code.endsWith('_NOT_OPEN')) {
    throw storeClosedError({ cause: error })
  }
  throw new GoetheError(
    'GOETHE_READ_FAILED',
    `The store could not be read: ${message}; check the storage, and retry`,
    {
      cause: error,
    },
  )
}

export function storeClosedError(options?: GoetheErrorOptions): GoetheError {
  const message = 'The store was closed; keep it open until the log has closed'
  return new GoetheError('GOETHE_CLOSED', message, options)
}

/** Creates the error for a database that could not be opened, with its directory. */
export function openError(error: unknown, directory: string | undefined): GoetheError {
  const cause = (error as { cause?: { code?: string; message?: string } }).cause
  // A store of this project knows what is wrong with its files.
  if (isGoetheError(cause)) return cause
  if (cause?.code === 'LEVEL_LOCKED') {
    // Only the text of LevelDB's message tells whether this process holds the lock.
    const isOwn = /already held by process/.test(cause.message ?? '')
    const holder = directory === undefined ? undefined : describeLockHolder(directory)
    return lockedError({ isOwn, holder }, error)
  }
  const reason = reasonOf(cause?.message === undefined ? error : cause)
  return new GoetheError('GOETHE_INVALID_STORE', `The store could not be opened: ${reason}`, {
    cause: error,
  })
}

/** Creates the error for a store that is already open. */
export function lockedError({ isOwn, holder }: DirectoryLockRefusal, cause?: unknown): GoetheError {
  const where = `${isOwn ? 'this' : 'another'} process${holder === undefined ? '' : ` (${holder})`}`
  return new GoetheError(
    'GOETHE_LOCKED',
    `The store is already open in ${where}; only one log at a time can use it`,
    { cause },
  )
}
