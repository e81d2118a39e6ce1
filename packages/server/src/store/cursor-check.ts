import type { ServedCursor } from './served-log.js'

/**
 * Whether no trim has removed an event that the cursor has not handled. Call it after reading a cursor's page, and send
 * the result with the page, which saves the client a request. It returns false after a failure too, because the client
 * then asks by itself.
 */
export async function hasMissedNothing(cursor: () => ServedCursor): Promise<boolean> {
  try {
    return (await cursor().missedTo()) === 0n
  } catch {
    return false
  }
}
