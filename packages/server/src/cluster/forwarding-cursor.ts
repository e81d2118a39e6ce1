import type { Forwarder } from '@goethe/cluster/serving'
import type { ReadOptions, ReadTopics } from '@goethe/core'
import { topicsOfCursor } from '@goethe/core/internal/arguments'
import type { CheckedCursor, CursorTransport, CursorWrites } from '@goethe/core/internal/cursor'
import { type AnyRange, type RangeSource, Reader, literally } from '@goethe/core/internal/read'
import { cursorWrites } from '@goethe/protocol'
import type { BlockReader, ServedCursor } from '../store/served-log.js'

interface ForwardingCursorContext {
  readonly forwarder: Forwarder
  /** Returns the cursor as this member stores it. */
  local(session?: number): ServedCursor
  /** Reads topics from this member. */
  read(topics: ReadTopics, options: ReadOptions): BlockReader
}

/**
 * Carries the changes of a cursor to the current leader. This member serves the cursor's reads. `whenLed` waits for a
 * leader, and passes undefined if this member leads.
 */
export function forwardingCursor(
  { forwarder, local, read }: ForwardingCursorContext,
  cursor: CheckedCursor,
): CursorTransport {
  const { topic, selector, match } = cursor
  const change = <Result>(write: (leader: CursorWrites) => Promise<Result>): Promise<Result> =>
    forwarder.whenLed((target) =>
      write(target === undefined ? localWrites(local) : cursorWrites(cursor, forwarder.to(target))),
    )
  return {
    keepsOrder: true,
    begin: (from) => change((leader) => leader.begin(from)),
    commit: (event, session) => change((leader) => leader.commit(event, session)),
    seek: (position) => change((leader) => leader.seek(position)),
    delete: () => change((leader) => leader.delete()),
    saveStart: (from) => change(async (leader) => leader.saveStart?.(from)),
    lag: (consistency) => local().lag({ consistency }),
    position: (consistency) => local().position({ consistency }),
    missedTo: () => local().missedTo(),
    startsAnew: async () => (await local().startsAnew?.()) === true,
    read(begin, { limit, follow, signal, to }) {
      const open = async (): Promise<RangeSource<AnyRange>> => {
        const { id } = await begin()
        const blocks = read(literally(topicsOfCursor(topic)), {
          from: { after: id },
          to,
          follow,
          signal,
        }).blocks()
        return {
          next: async () => {
            const next = await blocks.next()
            return next.done === true ? undefined : next.value
          },
          close: async () => void (await blocks.return?.()),
        }
      }
      const withoutCopiesIn = match && selector
      return new Reader(open, { reverse: false, limit, match, withoutCopiesIn, to, signal })
    },
  }
}

/** Changes the cursor while this member leads. */
function localWrites(local: ForwardingCursorContext['local']): CursorWrites {
  return {
    async begin(from) {
      const cursor = local()
      const event = await cursor.begin(from)
      return { ...event, session: cursor.session! }
    },
    async commit(event, session) {
      const cursor = local(session)
      await cursor.commit(event)
      return cursor.session!
    },
    async seek(position) {
      const cursor = local()
      await cursor.seek(position)
      return cursor.session!
    },
    delete: () => local().delete(),
    saveStart: async (from) => local().saveStart?.(from),
  }
}
