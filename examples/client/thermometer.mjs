import { setTimeout as pause } from 'node:timers/promises'

/** The topic of the readings. */
export const temperatures = 'temperatures'

/**
 * Appends a reading every `everyMs` milliseconds, until the signal fires. It needs no code for lost
 * connections: while the server is away, `append` waits, and then retries without appending twice.
 *
 * @param {import('goethe/core').EventLogApi} log
 * @param {number} everyMs
 * @param {AbortSignal} signal
 */
export async function measure(log, everyMs, signal) {
  for (let count = 0; !signal.aborted; count++) {
    const celsius = Math.round((20 + 5 * Math.sin(count / 10)) * 10) / 10
    await log.append(temperatures, JSON.stringify({ celsius }))
    await pause(everyMs, undefined, { signal }).catch(() => undefined)
  }
}
