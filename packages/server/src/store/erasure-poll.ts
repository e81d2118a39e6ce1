/** An erasure may take longer than a request may. So a caller asks again and again, and each request waits briefly. */
import { type AbortSignalLike, isGoetheError } from '@goethe/core'
import type { ServedLog } from './served-log.js'

const pollMs = 1000

/**
 * Waits briefly for the erasures that were pending when the log's last id was `upTo`. The first request passes 0n, and
 * each later one the `upTo` of the response before. So later erasures cannot keep a caller waiting.
 */
export async function pollErasure(
  log: ServedLog,
  upTo: bigint,
): Promise<{ erased: boolean; upTo: bigint }> {
  if (upTo === 0n) {
    await log.confirm()
    upTo = log.status().lastId
  }
  return { erased: await endsSoon((signal) => log.waitForErasure({ signal, upTo })), upTo }
}

/** Whether a wait ends within the time of one request. */
export async function endsSoon(wait: (signal: AbortSignalLike) => Promise<void>): Promise<boolean> {
  try {
    await wait(AbortSignal.timeout(pollMs))
    return true
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_ABORTED')) return false
    throw error
  }
}
