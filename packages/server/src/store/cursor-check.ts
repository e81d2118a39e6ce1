import type { ServedCursor } from './served-log.js'

/** Call it after the read of a cursor's page, to save its client that question. After a failure, the client asks itself. */
export async function hasMissedNothing(cursor: () => ServedCursor): Promise<boolean> {
  try {
    return (await cursor().missedTo()) === 0n
  } catch {
    return false
  }
}
