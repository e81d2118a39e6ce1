/**
 * The step of a repair that copies the records of scheduled events from the damaged store (`remains`), and derives
 * their order from them. A record `isDoubtful` if a later version or its deletion may be lost. The repair then skips
 * what was due, because the log may have appended it already.
 */
import { partsOfName, positionOf } from '../../../../contract/arguments/waiting-position.js'
import { BytePool } from '../../../../contract/format/byte-pool.js'
import {
  type WaitingRecord,
  decodeWaiting,
  encodeWaiting,
  featuresToWait,
} from '../../../../contract/format/waiting-record.js'
import { Calendar } from '../../../../contract/schedule/calendar.js'
import { nameOfKey, putWaiting, waitingRange } from '../../../store/waiting-entries.js'
import type { Rebuild } from './rebuild.js'
import { decodeRemnant, exists } from './remains.js'

/** `lastId` is the last id that the damaged log is known to have had. */
export async function copyWaiting(rebuild: Rebuild, lastId: bigint): Promise<void> {
  const { remains, target, report, features } = rebuild
  const calendar = new Calendar()
  const pool = new BytePool(false)
  for await (const remnant of remains.scan(waitingRange(rebuild))) {
    if (!exists(remnant)) continue
    const name = nameOfKey(rebuild, remnant.key)
    const { topic, key } = partsOfName(name)
    const note = (what: string): void => {
      report.unknown.push({ topic, message: `The scheduled event '${key}' ${what}` })
    }
    const record =
      remnant.state === 'stored' ? await decodeRemnant(remnant, decodeWaiting) : undefined
    if (record === undefined) {
      note('is lost')
      continue
    }
    const atMs = remnant.isDoubtful
      ? timeAfter(calendar, record, Number(lastId / 1_000_000n))
      : record.atMs
    if (atMs === undefined) {
      note('is left out, because it was due and may have been appended')
      continue
    }
    if (atMs !== record.atMs)
      note('skips the occurrences that were due, because they may have been appended')
    if (remnant.isDoubtful) note('may have been replaced or removed, or run before its time')
    for (const feature of featuresToWait(record)) features.add(feature)
    const time = { atMs, order: record.order }
    await target.add(
      putWaiting(rebuild, name, positionOf(name, time), encodeWaiting(pool, time, record)),
    )
  }
}

/** The first time of an event after `lastMs`; undefined if it has none, or an unknown time zone. */
function timeAfter(
  calendar: Calendar,
  { atMs, recurrence }: WaitingRecord,
  lastMs: number,
): number | undefined {
  if (atMs > lastMs) return atMs
  try {
    return recurrence && calendar.next(recurrence, lastMs, atMs)
  } catch {
    return undefined
  }
}
