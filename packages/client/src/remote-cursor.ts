import type { CommittedEvent, CursorApi, CursorOptions, ReadTopics } from '@goethe/core'
import { checkOptions } from '@goethe/core/internal/arguments'
import {
  type CheckedCursor,
  type CursorOwner,
  CursorShell,
  type CursorTransport,
  type DeclaredHolds,
} from '@goethe/core/internal/cursor'
import { isDate } from '@goethe/core/internal/support'
import type { TimeStarts } from './time-starts.js'

/** The named position of a consumer, on a server; see `CursorApi`. */
export interface RemoteCursor extends CursorApi {
  /** As in `CursorApi`. Rejects the option `operations` of an embedded log with ArgumentError. */
  commit(event: CommittedEvent, ...rest: unknown[]): Promise<void>
}

/** Creates the cursor of a client. */
export function remoteCursor(
  topics: ReadTopics,
  consumer: string,
  options: CursorOptions | undefined,
  transportOf: (cursor: CheckedCursor) => CursorTransport,
  holds: DeclaredHolds,
  owner: CursorOwner,
  starts: TimeStarts,
): RemoteCursor {
  checkOptions(options, ['from', 'match', 'hold', 'skipTrimmed'])
  const open = (cursor: CheckedCursor): CursorTransport =>
    withTimeStarts(transportOf(cursor), cursor, starts)
  return new CursorShell(topics, consumer, options, open, holds, owner)
}

/**
 * `CursorShell` moves a cursor to a time with `begin` or `saveStart`, and this converts that time for the server. A
 * call without a time must go out at once, to keep its order.
 */
function withTimeStarts(
  transport: CursorTransport,
  { selector }: CheckedCursor,
  starts: TimeStarts,
): CursorTransport {
  const saveStart = transport.saveStart?.bind(transport)
  return {
    ...transport,
    begin: (from, signal) =>
      isDate(from)
        ? starts.toSend(selector, from, signal).then((start) => transport.begin(start, signal))
        : transport.begin(from, signal),
    ...(saveStart && {
      saveStart: async (from) =>
        saveStart(isDate(from) ? await starts.toSend(selector, from) : from),
    }),
  }
}
