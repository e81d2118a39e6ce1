/** Names the topics that lose events earlier after an upgrade; see core's file of this name. */
import type { BasicLogApi } from '@goethe/core/internal/api'
import { agingTopic, warnOfBackfill } from '@goethe/core/internal/removal'
import type { ReadingLog } from '@goethe/core/internal/time'
import type { LogContext } from '../context.js'
import { Readers } from '../read/readers.js'
import { TimeReads } from '../read/time-reads.js'

const agingTopicsSql = `
  select topic, retention->>'ageMs' as age_ms
  from goethe.topics
  where retention->>'ageMs' is not null and goethe.topic_has_times(topic)`

export async function warnOfBackfills(
  context: LogContext,
  log: ReadingLog,
  upgradedAt: bigint,
): Promise<void> {
  const { database, lifecycle } = context
  // A short program runs retention in `close`, when the log itself refuses reads.
  const own = { ...context, lifecycle: lifecycle.ofRetention() }
  const reads = new TimeReads(own, new Readers(own, log), log) as Pick<BasicLogApi, 'read'>
  try {
    for (const row of await database.read(agingTopicsSql, []))
      await warnOfBackfill(log, agingTopic(reads, row['topic']!, Number(row['age_ms'])), upgradedAt)
  } catch (error) {
    if (!lifecycle.isClosed) throw error
  }
}
