/** Warns if the ids of new events are far ahead of the database's clock, which gives them. */
import { isFarFrom, warnOfClockBehind } from '@goethe/core/internal/append'
import { isFirstCheck } from '@goethe/core/internal/warnings'
import type { LogContext } from '../context.js'

/** This process's clock may be the wrong one. So it only raises the question, which the database answers once. */
export function checkClock(context: LogContext, newId: bigint): void {
  const { clock, database, lifecycle } = context
  if (!isFarFrom(newId, clock.now()) || !isFirstCheck('GOETHE_CLOCK_BEHIND', context, '')) return
  const check = async (): Promise<void> => {
    const { clockBehindMs } = await lifecycle.finish(() => database.ask('describe_progress'))
    warnOfClockBehind(context, clockBehindMs)
  }
  // The append has succeeded, and the next call reports a database that is away.
  check().catch(() => undefined)
}
