import { temperatures } from './thermometer.mjs'

/**
 * Shows each reading. A cursor stores under a name how far the display has come, so the next start
 * continues there. Rejects with GOETHE_ABORTED when the signal fires.
 *
 * @param {import('goethe/core').EventLogApi} log
 * @param {(line: string) => void} show
 * @param {AbortSignal} signal
 */
export async function display(log, show, signal) {
  const cursor = log.cursor(temperatures, 'display')
  const position = await cursor.position()
  if (position !== undefined) {
    show(`continuing after #${position.sequence}, ${await cursor.lag()} readings left`)
  }
  // Reads the stored readings, then new ones. After a lost connection, the read resumes by itself.
  for await (const event of cursor.read({ follow: true, signal })) {
    const { celsius } = /** @type {{ celsius: number }} */ (event.json())
    show(`#${event.sequence} ${event.time.toISOString()} ${celsius} °C`)
    await cursor.commit(event)
  }
}
