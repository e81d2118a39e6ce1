/**
 * Reads the segments of a damaged directory for a repair.
 *
 * The store writes each change twice. It first appends a numbered group of operations to a segment, which is a file of
 * its write-ahead log, and then applies the group to LevelDB. A large value stays in the segment, and LevelDB gets only
 * a pointer to it. So either copy may have what the other has lost. docs/internals/segments.md has the formats.
 *
 * `open` reads the two small files that say which segments and groups should exist: `state` and the watermark. `read`
 * then stores each key's last version from the intact groups in `Versions`, beside the version from LevelDB. Meanwhile
 * it notes which groups are intact, and the last group that LevelDB has provably applied. Both methods report damage to
 * the `Original`, which is the damaged directory. coverage.ts then decides which copy to trust.
 */
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { isGoetheError } from '@goethe/core'
import { isCommitKey } from '@goethe/core/repair'
import type { StoredOperation } from '../format/group.js'
import { isSameLocation } from '../format/pointer.js'
import { segmentName, segmentNumber } from '../segments/segment.js'
import { type StoreState, readState, stateName } from '../format/store-state.js'
import { type Reached, readWatermark } from '../segments/watermark.js'
import { type IntactGroup, intactGroups, isZeros } from './intact-groups.js'
import { type Original, unlessUnreadable } from './original.js'
import { StoreMark } from './store-mark.js'
import { textOfKey } from '../keys.js'
import type { Content, KeyVersions, SegmentVersion, Versions } from './versions.js'

/** Groups with consecutive numbers. Those between two runs are damaged, or their segments were freed. */
interface GroupRun {
  readonly first: number
  last: number
}

export function segmentFile(number: number): string {
  return join('segments', segmentName(number))
}

export class SegmentFiles {
  readonly #original: Original
  readonly #numbers: readonly number[]
  /** The list of the segments, and the last group in LevelDB's tables. Undefined if its file is lost. */
  readonly state: StoreState | undefined
  /** The position up to which the segments must have data. Undefined if its file is lost. */
  readonly watermark: Reached | undefined
  /** The numbers of the intact groups, in ascending order. */
  readonly runs: GroupRun[] = []
  /** The store's random id, which salts the checksums of groups and begins each pointer. */
  mark: StoreMark | undefined
  /** The last group that LevelDB has provably applied, and LevelDB's own sequence number for that write. */
  applied = { group: 0, sequence: 0 }
  /** True if unreadable bytes follow the last group. */
  isTorn = false

  private constructor(
    original: Original,
    numbers: number[],
    state: StoreState | undefined,
    watermark: Reached | undefined,
  ) {
    this.#original = original
    this.#numbers = numbers
    this.state = state
    this.watermark = watermark
    const known = state ?? watermark
    this.mark = known && new StoreMark(crc32(known.mark))
  }

  static async open(original: Original): Promise<SegmentFiles> {
    const names = await original.list('segments')
    const numbers = names.flatMap((name) => segmentNumber(name) ?? [])
    const state = await readIntactState(original)
    const watermark = await unlessUnreadable(readWatermark(original.pinnedPathOf()))
    const hasStateFile = names.includes(stateName)
    if (state !== undefined) reportMissingSegments(original, state, numbers)
    else if (hasStateFile || watermark || numbers.length > 0) {
      const problem = hasStateFile ? 'It is damaged' : 'It is missing'
      original.noteDamage(join('segments', stateName), problem)
    }
    return new SegmentFiles(original, numbers, state, watermark)
  }

  /** False for a plain LevelDB directory, which has never had segments. */
  get exist(): boolean {
    return this.mark !== undefined || this.#numbers.length > 0
  }

  /** The last group that is known to have been on the disk. */
  get durable(): number {
    return Math.max(this.state?.flushed.group ?? 0, this.watermark?.durable ?? 0)
  }

  /** Adds the versions from all segments to `versions`, which must have those from LevelDB already. */
  async read(versions: Versions): Promise<void> {
    for (const number of this.#numbers) {
      const file = (await this.#original.readAll(segmentFile(number)))!
      this.mark ??= StoreMark.ofSegment(file, number)
      this.#reportIfShort(number, file)
      await this.#readGroups(versions, number, file)
      await versions.flush()
    }
  }

  /** Decodes a value from LevelDB: a pointer becomes the location of its large value, and any other value stays. */
  contentOf(value: Uint8Array | undefined): Content {
    return value && (this.mark?.locationOf(value) ?? value)
  }

  /** Whether a value from LevelDB matches a version from the segments. Of an erased version, only the length is left. */
  matches(value: Uint8Array | undefined, { content, isErased }: SegmentVersion): boolean {
    const inLevel = this.contentOf(value)
    if (inLevel === undefined || content === undefined) return inLevel === content
    if ('segment' in inLevel) return 'segment' in content && isSameLocation(inLevel, content)
    if ('segment' in content) return false
    return isErased ? inLevel.length === content.length : Buffer.compare(inLevel, content) === 0
  }

  #reportIfShort(segment: number, file: Buffer): void {
    const { end = 0 } = this.state?.segments.find(({ number }) => number === segment) ?? {}
    if (file.length < end)
      this.#original.noteDamage(segmentFile(segment), `It has ${file.length} of ${end} bytes`)
  }

  async #readGroups(versions: Versions, segment: number, file: Buffer): Promise<void> {
    const name = segmentFile(segment)
    for (const found of intactGroups(file, this.mark?.saltOf(segment) ?? 0, this.durable)) {
      this.isTorn = found.type === 'unreadable'
      if (found.type === 'group') {
        this.#extendRuns(found.number)
        await this.#addVersions(versions, segment, found)
      } else {
        const what = this.isTorn ? 'is damaged or cut off' : 'has a flipped bit'
        this.#original.noteDamage(name, `The write at offset ${found.offset} ${what}`)
      }
    }
  }

  #extendRuns(group: number): void {
    const run = this.runs.at(-1)
    if (run?.last === group - 1) run.last = group
    else this.runs.push({ first: group, last: group })
  }

  async #addVersions(versions: Versions, segment: number, intact: IntactGroup): Promise<void> {
    const { offset, number: group, operations } = intact
    const mayBeErased = this.#mayBeErased(intact)
    for (const operation of operations) {
      const isErased = mayBeErased && operation.type === 'put' && operation.value.length > 0
      const version = { content: contentOfOperation(operation, segment, offset), group, isErased }
      await versions.change(operation.key, 0, (known) => {
        replaceSegmentVersion(known, version)
        this.#noteIfApplied(known, version, operation)
      })
    }
  }

  /** An erasure overwrites all small values of a group with zeros, but only once LevelDB's tables have that group. */
  #mayBeErased({ number, operations }: IntactGroup): boolean {
    const flushed = Math.max(this.state?.flushed.group ?? Infinity, this.watermark?.checkpoint ?? 0)
    return number <= flushed && operations.every((one) => one.type !== 'put' || isZeros(one.value))
  }

  /** Marks LevelDB's version of a key if it matches. That proves the group applied if no other can have written it. */
  #noteIfApplied(
    { level }: KeyVersions,
    version: SegmentVersion,
    operation: StoredOperation,
  ): void {
    if (level === undefined || level.isInSegments || !this.matches(level.value, version)) return
    level.isInSegments = true
    if (!version.isErased && isUnique(operation))
      this.applied = { group: version.group, sequence: level.sequence }
  }
}

/** Resolves with undefined if the file `state` is missing, unreadable or damaged. */
function readIntactState(original: Original): Promise<StoreState | undefined> {
  return unlessUnreadable(readState(original.pinnedPathOf('segments'))).catch((error: unknown) => {
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return undefined
    throw error
  })
}

function reportMissingSegments(original: Original, state: StoreState, numbers: number[]): void {
  const present = new Set(numbers)
  for (const { number } of state.segments) {
    if (!present.has(number)) original.noteDamage(segmentFile(number), 'It is missing')
  }
}

/** Keeps the replaced content too, because the repair may need it to rebuild a damaged merged block. */
function replaceSegmentVersion(known: KeyVersions, version: SegmentVersion): void {
  if (known.segment?.content && !known.segment.isErased)
    known.earlierInSegment = known.segment.content
  known.segment = version
}

/** True if no other group can have written the same. */
function isUnique({ type, key }: StoredOperation): boolean {
  return type === 'large' || (type === 'put' && isCommitKey(textOfKey(key)))
}

function contentOfOperation(operation: StoredOperation, segment: number, begin: number): Content {
  if (operation.type !== 'large') return operation.type === 'put' ? operation.value : undefined
  const { offset, length, checksum } = operation
  return { segment, offset: begin + offset, length, checksum }
}
