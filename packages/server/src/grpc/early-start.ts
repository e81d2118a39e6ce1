/**
 * A consumer whose `from` is in the future begins at the end of the log at once. Goethe's client therefore waits for
 * that time before it opens a stream. Other clients get a warning that they must do the same.
 */
import { LateStart } from '@goethe/core/internal/consumer'
import { FutureStarts } from '@goethe/core/internal/cursor'
import { warnOnce, warningText } from '@goethe/core/internal/warnings'
import { type messages, optionsFromMessage } from '@goethe/protocol'
import type { Clock } from '@goethe/core'
import type { ServedLog } from '../store/served-log.js'

/** The warnings for a new consumer that will begin before the time of its `from`. */
export async function earlyStartWarnings(
  log: ServedLog,
  clock: Clock,
  open: messages.ConsumeOpen,
): Promise<string[]> {
  const { from, inheritProgress } = optionsFromMessage(open)
  if (typeof from !== 'bigint') return []
  const start = new LateStart({ log, starts: new FutureStarts(clock) }, open, from, {
    inheritProgress,
  })
  const warnings: string[] = []
  if (await start.mustWait()) {
    const message =
      `Consumer '${open.consumer}' begins at the end and gets all new events, although its 'from' is in the future. ` +
      "Delete its cursor, and start it at that time. Goethe's own client waits by itself"
    warnOnce((text) => warnings.push(text))(warningText('GOETHE_FUTURE_POSITION', message))
  }
  return warnings
}
