import { lockDirectory } from '@goethe/directory-lock'

/** The property with which a log marks a database whose directory it has locked. */
const lockKey = Symbol.for('@goethe/core/directory-lock')

/** Locks the directory, unless somebody has done so. Returns the function that unlocks it. */
export function lockLevel(level: { readonly location: string }): () => void {
  if (lockKey in level) return () => undefined
  const { lock, refusal } = lockDirectory(level.location)
  if (refusal !== undefined) throw lockedError(level.location)
  // Tells a log that opens later that it need not lock the directory.
  Object.defineProperty(level, lockKey, { value: lock, configurable: true })
  return () => {
    Reflect.deleteProperty(level, lockKey)
    lock.release()
  }
}

/** Creates the error that abstract-level expects of a database that is open elsewhere. */
export function lockedError(directory: string): Error {
  const error = new Error(`The store in ${directory} is already open`)
  return Object.assign(error, { code: 'LEVEL_LOCKED' })
}
