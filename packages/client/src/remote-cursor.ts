import type { CommittedEvent, CursorApi, CursorOptions, ReadTopics } from '@goethe/core'
import {
  type CheckedCursor,
  type CursorOwner,
  CursorShell,
  type CursorTransport,
  type DeclaredHolds,
  checkOptions,
} from '@goethe/core/internal'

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
): RemoteCursor {
  checkOptions(options, ['from', 'match', 'hold', 'skipTrimmed'])
  return new CursorShell(topics, consumer, options, transportOf, holds, owner)
}
