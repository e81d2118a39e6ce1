import type { Logger } from '../observe/log-writer.js'

/** Tells operators that events are kept because the clock went ahead, and what they can do. */
export function warnOfHeldRetention(logger: Logger, held: { clockAheadMs: number }): void {
  logger.warn(
    held,
    'The clock jumped ahead. Retention by age ignores the jump for a day. If the clock is wrong, correct ' +
      'it. If it is right, restart the server with --trust-clock',
  )
}
