/** Names the topics that lose events earlier after an upgrade; see core's file of this name. */
import type { BasicLogApi } from '@goethe/core/internal/api'
import { agingTopic, warnOfBackfill } from '@goethe/core/internal/removal'
import type { LogContext } from '../context.js'

const agingTopicsSql = `
  select topic, retention->>'ageMs' as age_ms
  from goethe.topics
  where retention->>'ageMs' is not null and goethe.topic_has_times(topic)`

export async function warnOfBackfills(
  { database, lifecycle }: LogContext,
  log: Pick<BasicLogApi, 'read'>,
  upgradedAt: bigint,
): Promise<void> {
  try {
    for (const row of await database.read(agingTopicsSql, []))
      await warnOfBackfill(log, agingTopic(log, row['topic']!, Number(row['age_ms'])), upgradedAt)
  } catch (error) {
    if (!lifecycle.isClosed) throw error
  }
}
