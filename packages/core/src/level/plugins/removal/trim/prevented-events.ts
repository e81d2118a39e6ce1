/**
 * The log skips a scheduled event if its condition `unless` finds a matching event. The condition would not find an
 * event that a trim or a deletion has removed. So the log first drops the scheduled events whose condition finds one of
 * those. It would skip each of their occurrences anyway. This file calls them *prevented*, and `waiting` in a name
 * means scheduled.
 *
 * A program may delete a topic in order to resume a recurring event, so a plain deletion keeps those. The deletions of
 * `expireTopics` have conditions.
 */
import type { CheckedConflict } from '../../../../contract/append/append-part.js'
import {
  checkReadTopics,
  selects,
  topicsArgument,
} from '../../../../contract/arguments/position.js'
import { waitingName } from '../../../../contract/arguments/waiting-position.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { decodeWaiting } from '../../../../contract/format/waiting-record.js'
import type { Effect } from '../../../history/span-writer.js'
import { conditionOf } from '../../schedule/condition-index.js'
import { compareBytes } from '../../../store/keyspace.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { decoded } from '../../../store/stored-entry.js'
import {
  deleteWaiting,
  nameOfKey,
  storedPosition,
  waitingRange,
} from '../../../store/waiting-entries.js'
import type { TrimContext } from '../trim-context.js'
import { hasEventThrough } from '../trim-holds.js'

/**
 * Call this before a trim or a deletion removes the events of a topic up to an id. `effect` is that of the trim, and
 * tells how the log's history counts the commit.
 */
export async function dropPrevented(
  context: TrimContext,
  topic: string,
  throughId: bigint,
  effect: Effect | undefined,
  keepsRecurring = false,
): Promise<void> {
  const { store, format, conditions } = context
  if (!format.has('schedules')) return
  const scheduledTopics = await conditions.topicsWithConditionOn(topic)
  if (scheduledTopics.size === 0 || !(await hasEventThrough(context, topic, throughId))) return
  for (const scheduledTopic of scheduledTopics) {
    for await (const entries of store
      .scan(waitingRange(store, waitingName(scheduledTopic, '')))
      .batches()) {
      const prevented: StoreEntry[] = []
      for (const entry of entries) {
        const record = decoded(() => decodeWaiting(entry[1]))
        if (record instanceof Error || (keepsRecurring && record.recurrence)) continue
        const condition = conditionOf(scheduledTopic, record)
        if (condition === undefined || condition.after >= throughId) continue
        if (!selects(topicsArgument(condition.selector), topic)) continue
        const inTopic: CheckedConflict = { ...condition, selector: checkReadTopics(topic) }
        if (await findsEvent(context, inTopic, throughId)) prevented.push(entry)
      }
      if (prevented.length > 0) await drop(context, prevented, effect)
    }
  }
}

async function findsEvent(
  { findConflict }: TrimContext,
  condition: CheckedConflict,
  throughId: bigint,
): Promise<boolean> {
  try {
    const first = await findConflict(condition)
    return first !== undefined && first.id <= throughId
  } catch (error) {
    // Damage must not prevent the trim that removes it.
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return false
    throw error
  }
}

function drop(
  { store, committer }: TrimContext,
  entries: readonly StoreEntry[],
  effect: Effect | undefined,
): Promise<void> {
  return committer.change(
    async () => {
      // An event may have been appended or replaced meanwhile.
      const records = await store.getMany(entries.map(([key]) => key))
      return entries.flatMap(([key, checked], index) => {
        const record = records[index]
        if (record === undefined || compareBytes(record, checked) !== 0) return []
        const name = nameOfKey(store, key)
        return deleteWaiting(store, name, storedPosition(name, record))
      })
    },
    () => effect,
  )
}
