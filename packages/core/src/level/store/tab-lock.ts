/** A lock for all tabs and workers of an origin. The browser frees it when its page closes, reloads or crashes. */
import { type AbortSignalLike, onAbort } from '../../contract/api/abort-signal.js'
import { tabLockWaitMs } from './tuning.js'

export type Unlock = () => void

interface WebLocks {
  request(name: string, options: object, use: (lock: object | null) => unknown): Promise<unknown>
}

interface OpenRequest {
  readonly result: { close(): void }
  readonly error: Error
  addEventListener(type: 'upgradeneeded' | 'success' | 'error', listener: () => void): void
}

declare const indexedDB: { open(name: string): OpenRequest; deleteDatabase(name: string): unknown }
declare const AbortSignal: { timeout(delayMs: number): AbortSignalLike }

/** Resolves with undefined if another holder keeps the lock for `tabLockWaitMs`. */
export async function lockTabs(name: string): Promise<Unlock | undefined> {
  // In happy-dom, `locks` is null.
  const locks = (globalThis as { navigator?: { locks?: WebLocks | null } }).navigator?.locks
  if (!locks) return connectionLock(name, AbortSignal.timeout(tabLockWaitMs))
  return (
    (await webLock(locks, name, { ifAvailable: true })) ??
    webLock(locks, name, { signal: AbortSignal.timeout(tabLockWaitMs) })
  )
}

function webLock(
  locks: WebLocks,
  name: string,
  options: { ifAvailable?: boolean; signal?: AbortSignalLike },
): Promise<Unlock | undefined> {
  return new Promise((resolve, reject) => {
    locks
      // The browser keeps the lock until the callback's promise resolves.
      .request(name, options, (lock) =>
        lock === null ? resolve(undefined) : new Promise<void>((unlock) => resolve(unlock)),
      )
      .catch((error: Error) => (options.signal?.aborted ? resolve(undefined) : reject(error)))
  })
}

/**
 * Pages without HTTPS have no Web Locks. There the lock is the connection that has created an empty database:
 * IndexedDB lets nobody delete that database, and so create it again, until the connection closes.
 */
function connectionLock(name: string, signal: AbortSignalLike): Promise<Unlock | undefined> {
  return new Promise((resolve, reject) => {
    onAbort(signal, () => resolve(undefined))
    indexedDB.deleteDatabase(name)
    const request = indexedDB.open(name)
    let hasCreated = false
    request.addEventListener('upgradeneeded', () => (hasCreated = true))
    request.addEventListener('error', () => reject(request.error))
    request.addEventListener('success', () => {
      const unlock = (): void => request.result.close()
      if (hasCreated && !signal.aborted) return resolve(unlock)
      // Another tab was faster, or the caller has given up: a request cannot be cancelled.
      unlock()
      if (!signal.aborted) resolve(connectionLock(name, signal))
    })
  })
}
