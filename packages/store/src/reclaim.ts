/**
 * Frees the space of values that are no longer in use. Most segments are free as a whole after some time,
 * because retention removes the oldest events. From others, the rest is copied to the current segment, but
 * only if the store would otherwise take more than twice the space of what is in use.
 */
import type { LargeValue } from './group.js'
import type { Index } from './index-writer.js'
import { type Pointers, isSamePlace } from './pointer.js'
import { type Segment, unlessDamaged } from './segment.js'
import type { Segments } from './segments.js'
import type { ValueReader } from './value-reader.js'
import { walk } from './walk.js'
import type { Writer } from './writer.js'
import { isJournalKey } from './journal-entries.js'

export interface StoreParts {
  readonly segments: Segments
  readonly pointers: Pointers
  readonly values: ValueReader
  readonly index: Index
  readonly writer: Writer
}

/** Values copied while other writes wait. */
const movedBytesMax = 1024 * 1024
const movedValuesMax = 1000

/** Segments with a smaller share in use are freed at once. */
const restMax = 0.01

/**
 * Chooses segments to free among those that are no longer written, and copies what is in use elsewhere.
 * Returns the segments. They can go once the tables of LevelDB have the new places.
 */
export async function evacuate(
  context: StoreParts,
  sealed: readonly Segment[],
): Promise<Segment[]> {
  const readable = sealed.filter(({ isDamaged }) => !isDamaged)
  // The journal has a limit of its own.
  const counted = context.segments.all.slice(0, sealed.length + 1)
  const freed: Segment[] = []
  for (const segment of chooseSegments(counted, readable)) {
    if (await unlessDamaged(segment, evacuateOne(context, segment))) freed.push(segment)
  }
  return freed
}

async function evacuateOne(context: StoreParts, segment: Segment): Promise<void> {
  for await (const values of valuesOf(segment)) await move(context, segment, values)
}

function chooseSegments(all: readonly Segment[], sealed: readonly Segment[]): Segment[] {
  const share = ({ live, end }: Segment): number => live / Math.max(end, 1)
  const chosen = sealed.filter((segment) => share(segment) <= restMax)
  let total = all.reduce((sum, { end }) => sum + end, 0)
  const live = all.reduce((sum, segment) => sum + segment.live, 0)
  for (const { end } of chosen) total -= end
  const others = sealed.filter((segment) => !chosen.includes(segment))
  others.sort((one, other) => share(one) - share(other))
  for (const segment of others) {
    if (total <= 2 * live || share(segment) > 0.9) break
    chosen.push(segment)
    total -= segment.end - segment.live
  }
  return chosen
}

/** The large values of a segment, some at a time. */
async function* valuesOf(segment: Segment): AsyncGenerator<LargeValue[], void, undefined> {
  let values: LargeValue[] = []
  let bytes = 0
  for await (const { offset, operations } of walk(segment)) {
    for (const operation of operations) {
      if (operation.type !== 'large' || isJournalKey(operation.key)) continue
      // The bytes of the key are a part of what was read, which may be much more.
      const key = new Uint8Array(operation.key)
      values.push({ ...operation, key, offset: offset + operation.offset })
      bytes += operation.length
    }
    if (bytes < movedBytesMax && values.length < movedValuesMax) continue
    yield values
    values = []
    bytes = 0
  }
  if (values.length > 0) yield values
}

/** Writes those of the values again that are still in use. */
async function move(
  { index, pointers, values, writer }: StoreParts,
  segment: Segment,
  candidates: readonly LargeValue[],
): Promise<void> {
  await writer.exclusively(async () => {
    const stored = await index.getMany(candidates.map(({ key }) => key))
    const used = candidates.flatMap((candidate, at) => {
      const value = stored[at]
      const place = value && pointers.decode(value)
      const own = { ...candidate, segment: segment.number }
      return place !== undefined && isSamePlace(place, own) ? { key: candidate.key, value } : []
    })
    if (used.length === 0) return
    const bytes = await values.resolve(used.map(({ value }) => value!))
    await writer.writeNow(used.map(({ key }, at) => ({ type: 'put', key, value: bytes[at]! })))
  })
}
