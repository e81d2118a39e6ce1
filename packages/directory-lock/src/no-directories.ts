/**
 * The entry that bundlers use for browsers, where stores are not in directories. It locks nothing.
 */
import type * as Contract from '../index.js'

export const lockDirectory: typeof Contract.lockDirectory = () => ({
  lock: { noteHolder: () => undefined, release: () => undefined },
})

export const describeLockHolder: typeof Contract.describeLockHolder = () => undefined

export const lockForReading: typeof Contract.lockForReading = lockDirectory

export const hasSystemLock: typeof Contract.hasSystemLock = () => false
