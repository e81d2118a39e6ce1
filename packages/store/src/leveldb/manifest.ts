/** LevelDB's MANIFEST: a list of changes that says which tables and logs count. */
import { sequenceOf, userKey } from './entries.js'
import { Fields } from './fields.js'
import { recordsOf } from './records.js'

export interface ListedTable {
  readonly number: number
  readonly level: number
  readonly bytes: number
  readonly smallest: Buffer
  readonly largest: Buffer
}

/** A key with which one table ends and the next of its level begins; see `split-keys.ts`. */
export interface SplitKey {
  readonly key: Buffer
  /** That of its last version in the first table. */
  readonly sequence: number
  /** Where the record with both tables begins. */
  readonly offset: number
}

export interface Manifest {
  /** The tables have all entries of the logs before this one. Undefined if no intact record says it. */
  firstLog: number | undefined
  readonly tables: Map<number, ListedTable>
  readonly splits: SplitKey[]
  /** Where the last intact record begins. */
  lastAt: number
  /** Where the first record begins that is damaged. A cut-off last record is no damage. */
  damagedAt: number | undefined
}

const tags = { comparator: 1, log: 2, compactPointer: 5, deletedTable: 6, newTable: 7 } as const

/** The name of the MANIFEST in the file CURRENT; undefined if that is damaged. */
export function manifestName(current: Buffer): string | undefined {
  return /^(MANIFEST-\d+)\n$/.exec(current.toString('latin1'))?.[1]
}

/** Applies all intact records of a MANIFEST. For its last part, pass the tables of the records before. */
export function decodeManifest(file: Buffer, tables = new Map<number, ListedTable>()): Manifest {
  const manifest: Manifest = {
    firstLog: undefined,
    tables,
    splits: [],
    lastAt: 0,
    damagedAt: undefined,
  }
  let tornAt: number | undefined
  for (const record of recordsOf(file)) {
    // LevelDB syncs each record before it writes the next.
    manifest.damagedAt ??= tornAt
    if (record.type === 'intact') apply(manifest, new Fields(record.bytes), record.offset)
    else if (record.type === 'torn') tornAt = record.offset
    else manifest.damagedAt ??= record.offset
  }
  return manifest
}

function apply(manifest: Manifest, fields: Fields, offset: number): void {
  manifest.lastAt = offset
  let before: { level: number; last: Buffer } | undefined
  while (fields.hasMore) {
    const tag = fields.varint()
    // Every field begins with a number: a length, a level, or its whole value.
    const first = fields.varint()
    if (tag === tags.comparator) fields.bytes(first)
    else if (tag === tags.log) manifest.firstLog = first
    else if (tag === tags.compactPointer) fields.bytes()
    else if (tag === tags.deletedTable) manifest.tables.delete(fields.varint())
    else if (tag === tags.newTable) {
      const [number, bytes] = [fields.varint(), fields.varint()]
      // Copies, because a view would keep all bytes of the file in memory.
      const [smallest, last] = [userKey(Buffer.from(fields.bytes())), Buffer.from(fields.bytes())]
      // The tables of level 0 overlap, and LevelDB knows that.
      if (first > 0 && before?.level === first && userKey(before.last).equals(smallest)) {
        manifest.splits.push({ key: smallest, sequence: sequenceOf(before.last), offset })
      }
      before = { level: first, last }
      manifest.tables.set(number, { number, level: first, bytes, smallest, largest: userKey(last) })
    }
  }
}
