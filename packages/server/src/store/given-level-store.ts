import type { Commit, EventLog } from '@goethe/core'
import type { LogStore, StoreState } from './log-store.js'
import type { StoreParts } from './store-parts.js'

/**
 * Makes the application's `EventLog` a store, which neither reopens nor closes it. It does not listen to `error`,
 * because the log warns of an error only while nobody does.
 */
export async function givenLevelStore(log: EventLog, { metrics }: StoreParts): Promise<LogStore> {
  // This rejects if the log is closed.
  await log.topics({ limit: 1 })
  let isClosed = false
  const onCommit = (commit: Commit): void => metrics.commit(commit)
  const detach = (): void => {
    isClosed = true
    log.off('commit', onCommit).off('close', detach)
  }
  log.on('commit', onCommit).on('close', detach)
  return {
    log,
    // The log itself refuses what it cannot write, and says why.
    refusal: undefined,
    get state(): StoreState {
      if (isClosed) return { type: 'closed' }
      if (log.status().writable) return { type: 'open' }
      return { type: 'read-only', reason: "The application's log takes no writes at the moment" }
    },
    get isReadable() {
      return !isClosed
    },
    get isBucketFailing() {
      return log.bucket?.status().error !== undefined
    },
    close: async () => detach(),
  }
}
