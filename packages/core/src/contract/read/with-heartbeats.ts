import { type Wait, startWait } from '../api/wait.js'
import type { Clock } from '../clock.js'

/** Yields the batches, and undefined whenever none has arrived for `heartbeatMs`, if that is set. */
export async function* withHeartbeats<Batch>(
  batches: AsyncIterator<Batch>,
  clock: Clock,
  heartbeatMs: number | undefined,
): AsyncGenerator<Batch | undefined> {
  try {
    for (;;) {
      const next = batches.next()
      // Adds only one listener to `next`, which may stay pending for days on a quiet topic. Racing
      // it with each heartbeat would add a listener every time.
      let wait: Wait | undefined
      let settled = false
      const onSettled = (): void => {
        settled = true
        wait?.end()
      }
      next.then(onSettled, onSettled)
      while (!settled && heartbeatMs !== undefined) {
        wait = startWait(clock, heartbeatMs)
        await wait.ended
        if (!settled) yield undefined
      }
      const result = await next
      if (result.done) return
      yield result.value
    }
  } finally {
    await batches.return?.()
  }
}
