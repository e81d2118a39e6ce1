import { EventLog } from 'goethe/core'
import { BrowserLevel } from 'browser-level'

/**
 * Opens a log in IndexedDB for this tab only. A log has one writer, but IndexedDB lets several tabs
 * write, so a Web Lock keeps the other tabs out. If another tab holds the lock, `openExclusively`
 * calls `onWaiting` and waits until that tab closes. This tab holds the lock until it closes.
 */
export async function openExclusively(name: string, onWaiting: () => void): Promise<EventLog> {
  const free = await holdLock(name, { ifAvailable: true })
  if (!free) {
    onWaiting()
    await holdLock(name, {})
  }
  return EventLog.open(new BrowserLevel(name))
}

/**
 * Resolves with true once this tab holds the lock, or with false if `ifAvailable` is set and the
 * lock is taken.
 */
function holdLock(name: string, options: LockOptions): Promise<boolean> {
  return new Promise((resolve, reject) => {
    navigator.locks
      .request(`goethe:${name}`, options, (lock) => {
        resolve(lock !== null)
        // The browser holds the lock until this promise settles, which it never does.
        return lock === null ? undefined : new Promise<void>(() => {})
      })
      .catch(reject)
  })
}
