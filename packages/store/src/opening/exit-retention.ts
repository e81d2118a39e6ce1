/** Retention waits for a timer that keeps no process alive, so a short program without `close` would never apply it. */
import type { EventLog } from '@goethe/core'
import { engineFactsOf } from '@goethe/core/internal/api'

/** The logs share one listener, because Node.js warns of more than ten. */
const logs = new Set<EventLog>()

export function applyRetentionBeforeExit(log: EventLog): EventLog {
  if (logs.size === 0) process.on('beforeExit', applyAll)
  logs.add(log)
  return log.once('close', () => forget(log))
}

/** The work makes the event come again, so each log gets one attempt. */
function applyAll(): void {
  for (const log of logs) {
    forget(log)
    void engineFactsOf(log)?.applyRetention?.()
  }
}

function forget(log: EventLog): void {
  logs.delete(log)
  if (logs.size === 0) process.off('beforeExit', applyAll)
}
