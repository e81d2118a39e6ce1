/** Reads all intact groups from the segments, and compares them with what LevelDB has. */
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { isGoetheError } from '@goethe/core'
import { isCommitKey } from '@goethe/core/repair'
import type { StoredOperation } from '../format/group.js'
import { isSamePlace } from '../format/pointer.js'
import { segmentName, segmentNumber } from '../segments/segment.js'
import { type StoreState, readState, stateName } from '../format/store-state.js'
import { type Reached, readWatermark } from '../segments/watermark.js'
import { type IntactGroup, intactGroups, isZeros } from './intact-groups.js'
import { type Original, unlessUnreadable } from './original.js'
import { StoreMark } from './store-mark.js'
import { textOfKey } from '../keys.js'
import type { Content, SegmentVersion, Versions } from './versions.js'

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
  readonly state: StoreState | undefined
  readonly reached: Reached | undefined
  readonly runs: GroupRun[] = []
  mark: StoreMark | undefined
  /** The last write that LevelDB provably got. */
  applied = { group: 0, sequence: 0 }
  /** True if unreadable bytes follow the last group. */
  isTorn = false

  private constructor(
    original: Original,
    numbers: number[],
    state: StoreState | undefined,
    reached: Reached | undefined,
  ) {
    this.#original = original
    this.#numbers = numbers
    this.state = state
    this.reached = reached
    const known = state ?? reached
    this.mark = known && new StoreMark(crc32(known.mark))
  }

  static async open(original: Original): Promise<SegmentFiles> {
    const names = await original.list('segments')
    const numbers = names.flatMap((name) => segmentNumber(name) ?? [])
    const state = await unlessUnreadable(readState(original.reach('segments'))).catch(
      (error: unknown) => {
        if (isGoetheError(error, 'GOETHE_CORRUPT')) return undefined
        throw error
      },
    )
    const reached = await unlessUnreadable(readWatermark(original.reach()))
    const hasState = names.includes(stateName)
    if (state === undefined && (hasState || reached || numbers.length > 0)) {
      original.noteDamage(join('segments', stateName), hasState ? 'It is damaged' : 'It is missing')
    }
    const present = new Set(numbers)
    for (const { number } of state?.segments ?? []) {
      if (!present.has(number)) original.noteDamage(segmentFile(number), 'It is missing')
    }
    return new SegmentFiles(original, numbers, state, reached)
  }

  get exist(): boolean {
    return this.mark !== undefined || this.#numbers.length > 0
  }

  /** The last group that is known to have been on the disk. */
  get durable(): number {
    return Math.max(this.state?.flushed.group ?? 0, this.reached?.durable ?? 0)
  }

  /** `versions` must have those of LevelDB already. */
  async read(versions: Versions): Promise<void> {
    for (const number of this.#numbers) {
      const name = segmentFile(number)
      const file = (await this.#original.readAll(name))!
      this.mark ??= StoreMark.ofSegment(file, number)
      const { end = 0 } = this.state?.segments.find((facts) => facts.number === number) ?? {}
      if (file.length < end)
        this.#original.noteDamage(name, `It has ${file.length} of ${end} bytes`)
      for (const found of intactGroups(file, this.mark?.saltOf(number) ?? 0, this.durable)) {
        this.isTorn = found.type === 'unreadable'
        if (found.type === 'group') await this.#add(versions, number, found)
        else {
          const what = this.isTorn ? 'is damaged or cut off' : 'has a flipped bit'
          this.#original.noteDamage(name, `The write at offset ${found.offset} ${what}`)
        }
      }
      await versions.flush()
    }
  }

  /** What a value of LevelDB stands for. */
  contentOf(value: Uint8Array | undefined): Content {
    return value && (this.mark?.placeOf(value) ?? value)
  }

  /** Whether a value of LevelDB can be this version. Of an erased value, only the length is left. */
  agrees(value: Uint8Array | undefined, { content, isErased }: SegmentVersion): boolean {
    const own = this.contentOf(value)
    if (own === undefined || content === undefined) return own === content
    if ('segment' in own) return 'segment' in content && isSamePlace(own, content)
    if ('segment' in content) return false
    return isErased ? own.length === content.length : Buffer.compare(own, content) === 0
  }

  async #add(
    versions: Versions,
    segment: number,
    { offset, number: group, operations }: IntactGroup,
  ): Promise<void> {
    const run = this.runs.at(-1)
    if (run?.last === group - 1) run.last = group
    else this.runs.push({ first: group, last: group })
    // An erasure takes all small values of a group, and only those that the tables have.
    const mayBeErased =
      group <= Math.max(this.state?.flushed.group ?? Infinity, this.reached?.checkpoint ?? 0) &&
      operations.every((one) => one.type !== 'put' || isZeros(one.value))
    for (const operation of operations) {
      const isErased = mayBeErased && operation.type === 'put' && operation.value.length > 0
      const version = { content: contentOfOperation(operation, segment, offset), group, isErased }
      await versions.change(operation.key, 0, (known) => {
        if (known.segment?.content && !known.segment.isErased)
          known.earlierInSegment = known.segment.content
        known.segment = version
        const { level } = known
        if (level === undefined || level.isInSegments || !this.agrees(level.value, version)) return
        level.isInSegments = true
        if (!isErased && isUnique(operation)) this.applied = { group, sequence: level.sequence }
      })
    }
  }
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
