/**
 * Turns a batch into a group for a segment, and a written group into entries for LevelDB and postings.
 *
 * A *group* is what one write adds to a segment file. A *large* value stays only there, and LevelDB gets a pointer to
 * it. *Postings* are the entries of the event index. The *journal* has the replicated writes of a cluster member.
 * `live` counts the bytes of a segment that are in use.
 */
import type { DerivedIndex } from '../event-index/derived-index.js'
import { type EncodedGroup, type Operation, encodeGroup } from '../format/group.js'
import type { JournalEntries } from './journal-entries.js'
import type { LevelEntry } from '../leveldb/pending-entries.js'
import type { ValueLocation, Pointers } from '../format/pointer.js'
import type { Segment } from '../segments/segment.js'
import type { WalkedGroup } from '../segments/walk.js'
import type { WrittenOnce } from '../format/written-once.js'

/** An operation of a batch. */
export type WriteOperation = Operation & {
  /** True if the key may have a large value already. */
  readonly replaces?: boolean | undefined
  /** The writer sets this if it keeps only a pointer to the value. */
  isReleased?: boolean
}

export interface BatchGroupsOptions {
  readonly pointers: Pointers
  readonly events: DerivedIndex
  readonly journal: JournalEntries
  /** Values of this size and larger ones stay in the segments. */
  readonly largeBytes: number
  readonly writtenOnce: WrittenOnce
  /** Called when an entry of the journal is deleted. */
  onTrimmed(): void
}

/** Where a group begins, and what its header says. */
export interface GroupStart {
  readonly segment: Segment
  readonly offset: number
  readonly number: number
  readonly durable: number
}

export class BatchGroups {
  readonly #options: BatchGroupsOptions
  readonly #isLarge: (key: Uint8Array, value: Uint8Array) => boolean

  constructor(options: BatchGroupsOptions) {
    const { journal, largeBytes, pointers, writtenOnce } = options
    this.#options = options
    // A value that changes often would leave a copy with each change. A marked one could be taken for a pointer.
    this.#isLarge = (key, value) =>
      journal.has(key) ||
      (value.length >= largeBytes && writtenOnce.has(key)) ||
      pointers.isMarked(value)
  }

  encode(
    operations: readonly WriteOperation[],
    { segment, offset, number, durable }: GroupStart,
  ): EncodedGroup {
    // A value that is part of a journal entry in this segment is not written again. The group says where it is.
    const distanceOf = (value: Uint8Array, entry: Uint8Array): number | undefined => {
      const found = this.#options.journal.offsetOf(value, entry, segment.number)
      return found === undefined ? undefined : offset - found
    }
    const context = { number, durable, salt: segment.salt, distanceOf }
    return encodeGroup(operations, this.#isLarge, context)
  }

  /** Counts the values of a written group, and adds its entries to `entries`. */
  noteWritten(
    operations: readonly WriteOperation[],
    { large }: EncodedGroup,
    { segment, offset }: GroupStart,
    entries: LevelEntry[],
  ): void {
    const { events, journal, pointers, writtenOnce, onTrimmed } = this.#options
    for (let at = 0; at < operations.length; at++) {
      const operation = operations[at]!
      const { type, key } = operation
      const value = large[at]
      const isEntry = journal.has(key)
      const replaces = !isEntry && writtenOnce.isReplaced(key, type, operation.replaces)
      if (value !== undefined && !isEntry) {
        segment.live += value.length
        operation.isReleased = true
      } else if (type === 'put') segment.noteUnused(0)
      const location = value && locationOf(value, segment, offset)
      const bytes = type === 'put' ? operation.value : undefined
      if (isEntry && type === 'put') journal.add(key, operation.value, location!)
      else if (isEntry) onTrimmed()
      else events.note(key, bytes, location)
      entries.push({
        key,
        value: location === undefined ? bytes : pointers.encode(location),
        replaces,
      })
    }
  }

  /** Like `noteWritten`, for groups that a segment had before a crash. */
  async noteFound(
    segment: Segment,
    groups: readonly WalkedGroup[],
    read: (locations: readonly ValueLocation[]) => Promise<Uint8Array[]>,
  ): Promise<LevelEntry[]> {
    const { events, journal, pointers } = this.#options
    segment.noteUnused(0)
    const found = groups.flatMap(({ offset, operations }) =>
      operations.map((one) => ({
        key: one.key,
        small: one.type === 'put' ? one.value : undefined,
        location: one.type === 'large' ? locationOf(one, segment, offset) : undefined,
      })),
    )
    const blocks = found.filter(({ key }) => events.covers(key))
    const large = (await read(blocks.flatMap(({ location }) => location ?? []))).reverse()
    for (const { key, small, location } of blocks)
      events.note(key, location ? large.pop() : small, location)
    return found.map(({ key, small, location }) => {
      const replaces = !journal.has(key)
      if (location !== undefined && replaces) segment.live += location.length
      return { key, value: location === undefined ? small : pointers.encode(location), replaces }
    })
  }
}

/** `begin` is where the group of the value begins. */
function locationOf(
  { offset, length, checksum }: Omit<ValueLocation, 'segment'>,
  segment: Segment,
  begin: number,
): ValueLocation {
  return { segment: segment.number, offset: begin + offset, length, checksum }
}
