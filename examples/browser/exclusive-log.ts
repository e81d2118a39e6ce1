import { EventLog, isGoetheError } from 'goethe/core'
import { BrowserLevel } from 'browser-level'

/** Opens a log in IndexedDB. While another tab has it open, this calls `onWaiting` and tries again. */
export async function openExclusively(name: string, onWaiting: () => void): Promise<EventLog> {
  for (;;) {
    try {
      // Each attempt waits a few seconds for the other tab.
      return await EventLog.open(new BrowserLevel(name))
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_LOCKED')) throw error
      onWaiting()
    }
  }
}
