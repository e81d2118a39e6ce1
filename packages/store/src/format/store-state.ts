/**
 * The file `state` beside the segments: what the store must know before it reads them. It has a
 * CRC-32 in hexadecimal, a space, and JSON. It is always replaced as a whole.
 *
 * A *group* is one numbered write. The store appends it to a *segment* file, and then applies it to LevelDB. A
 * *checkpoint* makes LevelDB flush its tables, and stores that position here.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { GoetheError } from '@goethe/core'
import { damageError } from '../damage.js'
import type { EventIndexState } from './run-format.js'
import {
  closeFile,
  openFile,
  readIfThere,
  replaceFile,
  syncDirectory,
  syncFile,
  writeParts,
} from '../system/files.js'

/** A position between two groups. */
export interface Position {
  readonly segment: number
  readonly offset: number
  /** The number of the group before it. */
  readonly group: number
}

/** What the store remembers of a segment. */
export interface SegmentFacts {
  readonly number: number
  /** Its size, so that the store opens without a look at each file. */
  readonly end?: number
  /** Bytes of its values that are in use, as far as the store has counted. */
  readonly live: number
  /** True if it may have values that are no longer in use; see `erasure.ts`. */
  readonly hasUnused: boolean
}

/** One opening that has copied groups to a bucket. */
export interface Turn {
  readonly token: string
  /** Where the store ended when it opened the next time. Later groups belong to other turns. */
  readonly end?: Position
}

/** How far a bucket has the store's groups. The store erases and frees nothing behind that position. */
export interface UploadState {
  /** The groups behind this position stay as they were written. */
  readonly position: Position
  /** When the position was stored, in UNIX milliseconds. */
  readonly movedAt: number
  /** True if the store has given up these groups. */
  readonly isLapsed?: boolean | undefined
  /** True while a restore is unfinished. */
  readonly isIncomplete?: boolean | undefined
  /** True while the bucket may have a write that the store lacks. A write without the bucket would contradict it. */
  readonly mayLag?: true | undefined
  readonly turns: readonly Turn[]
  /** What the owner of the upload position remembers, as JSON. */
  readonly note: unknown
}

export interface StoreState {
  /** Random bytes with which each pointer to a large value begins, so that no other value looks like one. */
  readonly mark: Uint8Array
  /** The tables of LevelDB have everything before this position. */
  readonly flushed: Position
  /** When the checkpoint was at `group`, LevelDB needed no log before `firstLog`. */
  readonly proof?: { readonly group: number; readonly firstLog: number }
  /** False from the first write until the store closes: then the groups after `flushed` count. */
  readonly isClean: boolean
  /** True while unused values must be erased; see `erasure.ts`. */
  readonly mustErase: boolean
  /** If only the segments before this one are left to erase. */
  readonly eraseBefore?: number | undefined
  /** The segments in which a crash may have torn the writes of an erasure. */
  readonly erasing?: readonly number[] | undefined
  /**
   * LevelDB may split the versions of a key between two tables, and an old one can then return (`split-keys.ts`). Such
   * keys, up to this record of the MANIFEST, were written again before the store closed.
   */
  readonly mended?: { readonly manifest: string; readonly offset: number } | undefined
  /** True from a crash until the bytes in use are counted again. */
  readonly mustCount?: true | undefined
  /** True if a table was damaged, or until all are checked. The next opening then checks all of them first. */
  readonly mustCheck?: true | undefined
  /** The name of a table that was damaged when LevelDB compacted it; see `replaced-tables.ts`. */
  readonly copiedDamage?: string | undefined
  /** The upload position. Its name is part of the stored format. */
  readonly hold?: UploadState | undefined
  readonly events?: EventIndexState | undefined
  readonly segments: readonly SegmentFacts[]
}

export const stateName = 'state'
/** Earlier versions know only the first format. They would erase and free what an upload position keeps. */
const formats = { plain: 1, withBucket: 2 }

/** Undefined if an earlier version has made the checkpoint: it keeps an old proof as it is. */
export function provenLog({ proof, flushed }: StoreState): number | undefined {
  return proof?.group === flushed.group ? proof.firstLog : undefined
}

/** Returns undefined if the file does not exist. Rejects with GOETHE_CORRUPT and GOETHE_FORMAT. */
export async function readState(directory: string): Promise<StoreState | undefined> {
  const path = join(directory, stateName)
  const content = (await readIfThere(path))?.toString()
  if (content === undefined) return undefined
  // Eight digits and a space precede the JSON, and a line feed follows it.
  const json = content.slice(9, -1)
  if (content !== line(json)) {
    throw damageError(`${path} is damaged: its checksum does not match`)
  }
  const found = JSON.parse(json) as Omit<StoreState, 'mark'> & { format: number; mark: string }
  if (found.format !== formats.plain && found.format !== formats.withBucket) {
    throw new GoetheError(
      'GOETHE_FORMAT',
      `${path} has format ${found.format}, but this version of Goethe reads formats 1 and 2; upgrade Goethe`,
    )
  }
  const { format: _, mark, ...others } = found
  return { mark: Buffer.from(mark, 'hex'), ...others }
}

/** Resolves when the new content is durable. */
export async function writeState(directory: string, state: StoreState): Promise<void> {
  const format = state.hold === undefined ? formats.plain : formats.withBucket
  const content = { format, ...state, mark: Buffer.from(state.mark).toString('hex') }
  const path = join(directory, stateName)
  const fresh = `${path}.new`
  await rm(fresh, { force: true })
  const file = await openFile(fresh, 'wx')
  try {
    await writeParts(file, [Buffer.from(line(JSON.stringify(content)))], 0)
    await syncFile(file)
  } finally {
    await closeFile(file)
  }
  await replaceFile(fresh, path)
  await syncDirectory(directory)
}

function line(json: string): string {
  return `${crc32(json).toString(16).padStart(8, '0')} ${json}\n`
}
