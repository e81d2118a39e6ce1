/** Copies the records of waiting events, and derives their order from them. */
import { decodeWaiting } from '../format/waiting-record.js'
import {
  nameOfKey,
  partsOfName,
  positionOf,
  putWaiting,
  waitingRange,
} from '../store/waiting-entries.js'
import type { Rebuild } from './rebuild.js'
import { decodeRemnant, exists } from './remains.js'

/** `lastId` is the last id that the damaged log is known to have had. */
export async function copyWaiting(rebuild: Rebuild, lastId: bigint): Promise<void> {
  const { remains, target, report, features } = rebuild
  for await (const remnant of remains.scan(waitingRange(rebuild))) {
    if (!exists(remnant)) continue
    const name = nameOfKey(rebuild, remnant.key)
    const { topic, key } = partsOfName(name)
    const note = (what: string): void => {
      report.unknown.push({ topic, message: `The waiting event '${key}' ${what}` })
    }
    const record =
      remnant.state === 'stored' ? await decodeRemnant(remnant, decodeWaiting) : undefined
    if (record === undefined) {
      note('is lost')
      continue
    }
    if (remnant.isDoubtful) {
      if (BigInt(record.atMs) * 1_000_000n <= lastId) {
        note('is left out, because it was due and may have been appended')
        continue
      }
      note('may have been replaced or removed')
    }
    features.add('schedules')
    if (record.attributes !== undefined) features.add('attributes')
    await target.add(putWaiting(rebuild, name, positionOf(name, record), (await remnant.read())!))
  }
}
