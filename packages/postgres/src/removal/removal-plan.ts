/** Finds where a trim or a retention would end; see trim-preview.sql. */
import type { Retention } from '@goethe/core/internal/api'
import { nearestTime } from '@goethe/core/internal/arguments'
import { topicNotFoundError } from '@goethe/core/internal/basics'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import type { RemovalPlan, RetentionTime } from '@goethe/core/internal/removal'
import type { Database } from '../database/database.js'
import { textOfId } from '../database/ids.js'
import { type TrimBounds, letterBoundsOf, retentionBoundsOf, trimRequestOf } from './trim.js'

export function planOfTrim(
  database: Database,
  topic: string,
  bounds: TrimBounds,
): Promise<RemovalPlan> {
  const before = bounds.byTime ? bounds.throughId + 1n : undefined
  const letters = { ...(bounds.byTime ? bounds : { throughId: 0n }), lettersOf: topic }
  return planOf(database, topic, bounds, letters, before)
}

export function planOfRetention(
  database: Database,
  time: RetentionTime,
  topic: string,
  retention: Retention,
): Promise<RemovalPlan> {
  const { ageMs } = retention
  const before =
    ageMs === undefined
      ? undefined
      : nearestTime(time.now() + BigInt(time.aheadMs - ageMs) * 1_000_000n + 1n)
  const letters = letterBoundsOf(topic, retention, time)
  return planOf(database, topic, retentionBoundsOf(retention, time), letters, before)
}

async function planOf(
  database: Database,
  topic: string,
  bounds: TrimBounds,
  letterBounds: TrimBounds,
  before: bigint | undefined,
): Promise<RemovalPlan> {
  const dueTime = before === undefined || bounds.byTime ? undefined : textOfId(before - 1n)
  const own = await database.ask('preview_trim', { dueTime, ...trimRequestOf(topic, bounds) })
  if (own === null) throw topicNotFoundError(topic)
  const letters = await database.ask('preview_trim', {
    plannedId: own.throughId,
    ...trimRequestOf(letterTopicOf(topic), letterBounds),
  })
  return {
    throughId: BigInt(own.throughId),
    dueId: BigInt(own.dueId),
    heldBy: own.heldBy ?? undefined,
    before,
    isInOrder: !own.hasTimes,
    lastLetterId: BigInt(letters?.throughId ?? 0),
  }
}
