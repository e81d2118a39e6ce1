/** A cursor sends its commits without waiting for each other. A retry or a load balancer can change their order. */
import { isGoetheError } from '@goethe/core'
import type { CursorWrites } from '@goethe/core/internal/cursor'

/** Makes the outcome the same as if the calls had arrived in their order. */
export function withOverlappingCommits(writes: CursorWrites): CursorWrites {
  const running = new Set<Promise<number>>()
  let lastId = 0n
  const afterCommits = <Result>(change: () => Promise<Result>): Promise<Result> =>
    running.size === 0 ? change() : Promise.allSettled(running).then(change)
  return {
    ...writes,
    begin: (from, signal) => afterCommits(() => writes.begin(from, signal)),
    seek: (position) => afterCommits(() => writes.seek(position)),
    delete: () => afterCommits(() => writes.delete()),
    async commit(event, session, point) {
      lastId = event.id
      const commit = writes.commit(event, session, point)
      running.add(commit)
      try {
        return await commit
      } catch (error) {
        const isOvertaken = isGoetheError(error, 'GOETHE_ALREADY_COMMITTED') && lastId > event.id
        if (isOvertaken && session !== undefined) return session
        throw error
      } finally {
        running.delete(commit)
      }
    },
  }
}
