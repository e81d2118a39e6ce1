/** Turns a batch into a group for a segment, and a written group into entries for LevelDB. */
import { type EncodedGroup, type Operation, type StoredOperation, encodeGroup } from './group.js'
import type { JournalEntries } from './journal-entries.js'
import type { IndexEntry } from './pending-entries.js'
import type { Pointers } from './pointer.js'
import type { Segment } from './segment.js'
import type { WalkedGroup } from './walk.js'
import type { WrittenOnce } from './written-once.js'

/** An operation of a batch. */
export type WriteOperation = Operation & {
  /** True if the key may have a large value already. */
  readonly replaces?: boolean | undefined
  /** The writer sets this if it keeps only a pointer to the value. */
  isReleased?: boolean
}

export interface BatchGroupsOptions {
  readonly pointers: Pointers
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
    this.#isLarge = (key, value) =>
      journal.has(key) ||
      (value.length >= largeBytes && writtenOnce.has(key)) ||
      pointers.isMarked(value)
  }

  encode(
    operations: readonly WriteOperation[],
    { segment, offset, number, durable }: GroupStart,
  ): EncodedGroup {
    const distanceOf = (value: Uint8Array, entry: Uint8Array): number | undefined => {
      const found = this.#options.journal.offsetOf(value, entry, segment.number)
      return found === undefined ? undefined : offset - found
    }
    const place = { number, durable, salt: segment.salt, distanceOf }
    return encodeGroup(operations, this.#isLarge, place)
  }

  /** Counts the values of a written group, and adds its entries to `entries`. */
  noteWritten(
    operations: readonly WriteOperation[],
    { large }: EncodedGroup,
    { segment, offset }: GroupStart,
    entries: IndexEntry[],
  ): void {
    const { journal, writtenOnce, onTrimmed } = this.#options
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
      if (isEntry && type === 'put') {
        const place = { segment: segment.number, offset: offset + value!.offset }
        journal.add(key, operation.value, place)
      } else if (isEntry) onTrimmed()
      const stored = value === undefined ? operation : ({ type: 'large', key, ...value } as const)
      entries.push(this.#entryOf(stored, segment, offset, replaces))
    }
  }

  /** Like `noteWritten`, for groups that a segment had before a crash. */
  noteFound(segment: Segment, groups: readonly WalkedGroup[]): IndexEntry[] {
    segment.noteUnused(0)
    return groups.flatMap(({ offset, operations }) =>
      operations.map((operation): IndexEntry => {
        const counts = !this.#options.journal.has(operation.key)
        if (operation.type === 'large' && counts) segment.live += operation.length
        return this.#entryOf(operation, segment, offset, counts)
      }),
    )
  }

  /** `begin` is where the group of the operation begins. */
  #entryOf(
    operation: StoredOperation,
    segment: Segment,
    begin: number,
    replaces: boolean,
  ): IndexEntry {
    const { key } = operation
    if (operation.type === 'del') return { key, value: undefined, replaces }
    if (operation.type === 'put') return { key, value: operation.value, replaces }
    const { offset, length, checksum } = operation
    const place = { segment: segment.number, offset: begin + offset, length, checksum }
    return { key, value: this.#options.pointers.encode(place), replaces }
  }
}
