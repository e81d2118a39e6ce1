import type { EventLogApi } from '@goethe/core'
import { pointOfText } from '@goethe/core/internal/arguments'

/** Returns the last id that a log has assigned, even if that event is removed. It is 0n for a new log. */
export async function lastIdOf(log: EventLogApi): Promise<bigint> {
  // Servers of early releases have no `history`, and shared logs have no `status`. Neither call needs a permission.
  const status = await (log as { status?(): Promise<{ lastId?: bigint }> }).status?.()
  return status?.lastId ?? pointOfText((await log.history()).point)!.lastId
}
