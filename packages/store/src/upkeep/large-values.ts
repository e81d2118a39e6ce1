/** Finds large values, and tells which of them are in use. */
import type { AbstractSnapshot } from 'abstract-level'
import { LevelView } from '../leveldb/level-view.js'
import { type ValueLocation, isSameLocation } from '../format/pointer.js'
import type { Segment } from '../segments/segment.js'
import type { StoreParts } from '../store-parts.js'
import type { WalkedGroup } from '../segments/walk.js'

export interface LocatedValue extends ValueLocation {
  readonly key: Uint8Array
}

const entriesPerRead = 1000

/** The large values that some groups put. */
export function valuesIn({ number }: Segment, groups: readonly WalkedGroup[]): LocatedValue[] {
  return groups.flatMap(({ offset, operations }) =>
    operations.flatMap((one) => {
      if (one.type !== 'large') return []
      const { key, length, checksum } = one
      return { key, segment: number, offset: offset + one.offset, length, checksum }
    }),
  )
}

/** Those of the values to which LevelDB points. */
export async function usedAmong(
  parts: StoreParts,
  candidates: readonly LocatedValue[],
  snapshot?: AbstractSnapshot,
): Promise<LocatedValue[]> {
  const stored = await new LevelView(parts, undefined, snapshot).getMany(
    candidates.map(({ key }) => key),
  )
  return candidates.filter((candidate, at) => {
    const location = parts.values.locationOf(stored[at])
    return location !== undefined && isSameLocation(location, candidate)
  })
}

/** All values in use, without those of the journal. This reads all of LevelDB. */
export async function* allUsed(
  parts: StoreParts,
  snapshot?: AbstractSnapshot,
): AsyncGenerator<LocatedValue[], void, undefined> {
  const { values, journal } = parts
  const entries = new LevelView(parts, undefined, snapshot).reads({
    highWaterMarkBytes: 256 * 1024,
  })
  try {
    for (;;) {
      const some = await entries.nextv(entriesPerRead)
      if (some.length === 0) return
      yield some.flatMap(([key, value]) => {
        const location = values.locationOf(value)
        return location === undefined || journal.has(key) ? [] : { key, ...location }
      })
    }
  } finally {
    await entries.close()
  }
}

/** The values in use of a segment whose damaged groups no longer name them. */
export async function usedIn(
  parts: StoreParts,
  { number }: Segment,
  snapshot?: AbstractSnapshot,
): Promise<LocatedValue[]> {
  const used: LocatedValue[] = []
  for await (const some of allUsed(parts, snapshot)) {
    used.push(...some.filter(({ segment }) => segment === number))
  }
  return used
}
