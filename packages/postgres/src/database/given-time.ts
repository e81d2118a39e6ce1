/** What a log with a clock of its own adds to each request; see `given_time` in log.sql. */
import type { Clock } from '@goethe/core/internal/basics'

let lastReading = 0

/** The readings ascend within a process. They follow the real time, so that those of other processes fit in. */
export function givenTimeOf(clock: Clock): { now: string; reading: number } {
  lastReading = Math.max(lastReading + 1, Date.now() * 1000)
  return { now: String(clock.now()), reading: lastReading }
}
