/** Keeps the jobs of trimmed events from blocking their orders. trimmed-jobs.sql explains the steps. */
import { reportFailure } from '../background-failures.js'
import type { LogContext } from '../context.js'
import type { Id } from '../operations/fields.js'

/** Works on these topics, or on all. It never rejects, because the trim has succeeded, and the next tidying tries again. */
export async function releaseTrimmedJobs(context: LogContext, topics?: string[]): Promise<void> {
  const { database, watcher } = context
  if (database.schemaVersion < 6) return
  try {
    for (const topic of await database.ask('topics_with_trimmed_jobs', { topics })) {
      for (let fromId: Id | null = '0'; fromId !== null; watcher.poke())
        fromId = await database.change('release_trimmed_jobs', { topic, fromId })
    }
  } catch (error) {
    await reportFailure(context, error)
  }
}
