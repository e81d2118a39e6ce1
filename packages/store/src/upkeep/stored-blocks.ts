/** Reads the commits and the blocks, and the entries between them, in the order of their keys, a step at a time. */
import type { LevelView } from '../leveldb/level-view.js'
import { successor } from '../keys.js'
import type { ValueLocation } from '../format/pointer.js'
import type { StoreParts } from '../store-parts.js'

/** During a build of the event index, appends wait for a step. */
const stepBlocksMax = 500
const stepBytesMax = 1024 * 1024

interface StoredBlock {
  readonly key: Uint8Array
  /** Empty if it is damaged. */
  readonly value: Uint8Array
  readonly location: ValueLocation | undefined
}

export async function storedBlocks(
  { events, values }: StoreParts,
  view: LevelView,
  after: Uint8Array,
): Promise<{ blocks: StoredBlock[]; isAtEnd: boolean }> {
  const reads = view.reads({
    gt: after,
    lt: successor(events.prefix),
    highWaterMarkBytes: stepBytesMax,
  })
  let entries: [Uint8Array, Uint8Array][]
  let isAtEnd: boolean
  try {
    const all = await reads.nextv(stepBlocksMax)
    let bytes = 0
    entries = all.filter(([, stored]) => {
      const fits = bytes < stepBytesMax
      bytes += values.locationOf(stored)?.length ?? 0
      return fits
    })
    isAtEnd = entries.length === all.length && (await reads.nextv(1)).length === 0
  } finally {
    await reads.close()
  }
  const found = await values.resolve(entries.map(([, stored]) => stored))
  const blocks = entries.map(([key, stored], at) => {
    return { key, value: found[at]!, location: values.locationOf(stored) }
  })
  return { blocks, isAtEnd }
}
