/**
 * Decides for each key which of its versions counts. docs/5-operate/troubleshooting.md has the rules.
 *
 * A store writes each numbered *group* of operations to a *segment* file, and later to LevelDB. So a damaged store may
 * have a last version of a key in both (`segment` and `level`). `coverage` tells what each side still has:
 *
 * - The segments have every group from `unbrokenFrom` on, and with `isWhole` every write since the log began.
 * - LevelDB has got the groups up to `applied`, and its tables should have those up to `flushed`.
 * - `holes` are lost parts of tables, which may hide a later version. With `isForgetful`, LevelDB has lost writes
 *   without notice.
 *
 * A result is *doubtful* if a later version may be lost, and 'outdated' if only an earlier value is left.
 */
import { crc32 } from 'node:zlib'
import type { Remains, Remnant } from '@goethe/core/repair'
import { type Coverage, isHidden } from './coverage.js'
import type { Original } from './original.js'
import { type SegmentFiles, segmentFile } from './segment-files.js'
import type { Content, KeyVersions, Versions } from './versions.js'

interface Sources {
  readonly original: Original
  readonly versions: Versions
  readonly segments: SegmentFiles
  readonly coverage: Coverage
}

type Range = Parameters<Remains['scan']>[0]
type Choice = Pick<Remnant, 'state' | 'isDoubtful'> & { readonly content: Content }

export class StoreRemains implements Remains {
  readonly #sources: Sources
  readonly #prefix: Buffer

  /** Shows the keys of the sublevel with this prefix, without it. */
  constructor(sources: Sources, prefix: string) {
    this.#sources = sources
    this.#prefix = Buffer.from(prefix)
  }

  async get(key: Uint8Array): Promise<Remnant> {
    const whole = Buffer.concat([this.#prefix, key])
    return this.#remnant(whole, await this.#sources.versions.get(whole))
  }

  async *scan(range: Range): AsyncGenerator<Remnant, void, undefined> {
    const prefix = this.#prefix
    const whole = { ...range }
    for (const bound of ['gt', 'gte', 'lt', 'lte'] as const) {
      const key = range[bound]
      if (key !== undefined) whole[bound] = Buffer.concat([prefix, key])
    }
    for await (const [key, versions] of this.#sources.versions.scan(whole)) {
      if (prefix.equals(key.subarray(0, prefix.length))) yield this.#remnant(key, versions)
    }
  }

  async move(from: Uint8Array, to: Uint8Array): Promise<void> {
    const { versions, original } = this.#sources
    const wrong = Buffer.concat([this.#prefix, from])
    const { level } = await versions.get(wrong)
    if (level === undefined) return
    original.noteDamage('.', 'LevelDB has damaged keys')
    await versions.change(wrong, 0, (known) => delete known.level)
    await versions.change(Buffer.concat([this.#prefix, to]), 0, (known) => {
      if (level.sequence > (known.level?.sequence ?? -1)) known.level = level
    })
    await versions.flush()
  }

  async restore(entries: Parameters<Remains['restore']>[0]): Promise<void> {
    const { versions } = this.#sources
    for (const [key, value] of entries) {
      await versions.change(Buffer.concat([this.#prefix, key]), value.length, (known) => {
        known.copy = value
      })
    }
    await versions.flush()
  }

  #remnant(key: Uint8Array, versions: KeyVersions): Remnant {
    const { flushed, holes } = this.#sources.coverage
    const { level, segment } = versions
    const { content, state, isDoubtful } = this.#choose(key, versions)
    const isExpected = state === 'stored' && !isDoubtful && (segment?.group ?? Infinity) <= flushed
    const remnant: Remnant = {
      key: key.subarray(this.#prefix.length),
      state,
      isDoubtful,
      isForgotten: isExpected && level === undefined && !isHidden(holes, key),
      read: () => this.#read(content),
      proof: content && 'segment' in content ? content : undefined,
      copies: () => this.#copies(versions),
    }
    if (state !== 'deleted' || level || !segment?.content || segment.isErased) return remnant
    const read = (): Promise<Uint8Array | undefined> => this.#read(segment.content)
    return {
      ...remnant,
      vanished: { ...remnant, state: 'stored', isDoubtful: true, isForgotten: true, read },
    }
  }

  #choose(key: Uint8Array, { level, segment, copy }: KeyVersions): Choice {
    if (copy !== undefined) return chosen(copy, false)
    const { segments, coverage } = this.#sources
    const inLevel = segments.contentOf(level?.value)
    const mayBeOld =
      isHidden(coverage.holes, key, level?.age) || (coverage.isForgetful && level === undefined)
    if (segment === undefined) {
      const isDoubtful = mayBeOld && !coverage.isWhole
      return level
        ? chosen(inLevel, isDoubtful)
        : { state: 'absent', content: undefined, isDoubtful }
    }
    const isLast = segment.group >= coverage.unbrokenFrom || segment.group > coverage.applied
    // A freed segment may have deleted the key, and LevelDB keeps no trace of old deletions.
    if (!isLast && !mayBeOld) return chosen(inLevel, false)
    if (!isLast && level && inLevel === undefined) return chosen(undefined, true)
    // An erasure may have replaced the value in the segment by zeros, so only LevelDB can supply it.
    if (segment.isErased) {
      if (segments.matches(level?.value, segment)) return chosen(inLevel, mayBeOld)
      return { state: inLevel ? 'outdated' : 'stored', content: inLevel, isDoubtful: !isLast }
    }
    const { content } = segment
    if (isLast || !content || !inLevel || level?.isInSegments) return chosen(content, !isLast)
    // Nothing tells which of the two is later.
    const isSame = checksumOf(content) === checksumOf(inLevel)
    return { state: isSame ? 'stored' : 'outdated', content, isDoubtful: true }
  }

  /** Reports no damage: an erasure may have taken these values. */
  async *#copies(versions: KeyVersions): AsyncGenerator<Uint8Array, void, undefined> {
    const { original, segments } = this.#sources
    const { segment, earlierInSegment, level, earlierInLevel } = versions
    const inLevel = [level, earlierInLevel].map((version) => segments.contentOf(version?.value))
    for (const content of [segment?.content, earlierInSegment, ...inLevel]) {
      const bytes =
        content && 'segment' in content
          ? await original.read(segmentFile(content.segment), content.offset, content.length)
          : content
      if (bytes !== undefined) yield bytes
    }
  }

  async #read(content: Content): Promise<Uint8Array | undefined> {
    if (content === undefined || !('segment' in content)) return content
    const { original } = this.#sources
    const { segment, offset, length, checksum } = content
    const file = segmentFile(segment)
    const bytes = await original.read(file, offset, length)
    if (bytes?.length === length && crc32(bytes) === checksum) return bytes
    original.noteDamage(
      file,
      bytes ? `The value at offset ${offset} is damaged or erased` : 'It is missing',
    )
    return undefined
  }
}

function chosen(content: Content, isDoubtful: boolean): Choice {
  return { state: content === undefined ? 'deleted' : 'stored', content, isDoubtful }
}

function checksumOf(content: NonNullable<Content>): number {
  return 'segment' in content ? content.checksum : crc32(content)
}
