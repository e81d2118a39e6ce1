/** Sends heartbeats, so that a database does not end the transaction of a program whose `apply` is slow. */
import { systemClock } from '@goethe/core'

const heartbeatsPerTimeout = 3
/** A step that takes this many timeouts counts as hung. */
const timeoutsMax = 60

/** Calls `heartbeat` several times in each timeout while the work runs, one call at a time. */
export async function keepAlive(
  timeoutMs: number,
  heartbeat: () => Promise<unknown>,
  work: () => unknown,
): Promise<void> {
  const clock = systemClock()
  let left = heartbeatsPerTimeout * timeoutsMax
  let cancel: (() => void) | undefined
  // The next statement of the transaction reports what has made a heartbeat fail.
  const send = (): void => void heartbeat().then(schedule, schedule)
  const schedule = (): void => {
    if (left-- > 0)
      cancel = clock.setTimer(send, Math.ceil(timeoutMs / heartbeatsPerTimeout), 'background')
  }
  schedule()
  try {
    await work()
  } finally {
    left = 0
    cancel?.()
  }
}
