export { lockDirectory, lockForReading } from './lock-directory.js'
export { describeLockHolder } from './lock-holder.js'
export { hasSystemLock } from './system-lock.js'
