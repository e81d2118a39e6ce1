import type { ReadTopics } from '../../contract/api/read-api.js'
import { checkSetHold } from '../../contract/cursor/declared-holds.js'
import { changedHold } from '../../contract/cursor/hold-option.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { noteNewHold } from '../../contract/removal/new-holds.js'
import type { CursorContext } from './cursor-context.js'
import { hasUndecidedHold } from './held-queries.js'
import { refuseKeeper } from './managed-records.js'

/** See `EventLogApi.setHold`. It writes nothing if the cursor is already as it should be. */
export async function storeHold(
  log: object,
  context: CursorContext,
  topics: ReadTopics,
  consumer: string,
  hold: boolean,
): Promise<boolean> {
  const { cursors, store, clock } = context
  const { name: topic } = checkSetHold(topics, consumer, hold)
  // The cursor that protects a workflow journal must not lose its hold.
  if (!hold) await refuseKeeper(context, topic, consumer)
  let isChanged = false
  const change = (record: CursorRecord): CursorRecord => {
    isChanged = record.hold !== hold || record.boundedHold === true || hasUndecidedHold(record)
    return isChanged ? { ...record, ...changedHold(record, hold) } : record
  }
  await cursors.inTurn(topic, consumer, undefined, () =>
    cursors.changeAll([{ topic, consumer }], (records) => records.map(change)),
  )
  if (isChanged && hold) noteNewHold(log, topic, consumer, clock.now())
  if (isChanged) return true
  // A former leader would answer from an outdated state.
  await store.confirm()
  return hold || (await cursors.position(topic, consumer)) !== undefined
}
