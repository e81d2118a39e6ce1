/**
 * Lets a program copy the writes of a store to a bucket. The segments are its queue, so a write costs nothing
 * more. The upload position is in `state`: behind it, the store erases and frees nothing. Otherwise erasure would
 * replace values by zeros and renew their checksums, and the copy would be wrong without any error.
 *
 * A *group* is one numbered write in a segment, and a `Position` lies between two groups. A group that begins with
 * `copyMark` is a *copy*, such as a download from the bucket, and is not uploaded. The position has *lapsed* once the
 * store has given up the groups behind it. `backlog.next` is the upload state that the next write of `state` stores.
 */
import { crc32Of } from '@goethe/core/internal/format'
import {
  type GroupHeader,
  type Operation,
  decodeGroupHeader,
  decodeOperations,
  groupBytes,
  groupHeaderBytes,
} from '../format/group.js'
import { copyMark, markKey } from '../segments/upload-backlog.js'
import { LevelView } from '../leveldb/level-view.js'
import type { OpenStore } from '../opening/open-store.js'
import { type Segment, damageAt } from '../segments/segment.js'
import type { UploadState, Position } from '../format/store-state.js'
import { checkIntact } from '../segments/value-reader.js'
import type { WriteOperation } from '../write/batch-groups.js'
import type { WrittenOnce } from '../format/written-once.js'

type Entry = [key: Uint8Array, value: Uint8Array]

/** All entries of the store at a position. */
export interface UploadSnapshot {
  readonly position: Position
  /** In the order of their keys. Rejects with GOETHE_CORRUPT for a damaged value. */
  entries(): AsyncGenerator<Entry[], void, undefined>
  close(): Promise<void>
}

const receiptKey = Buffer.from('!hold!receipt')

/** Bytes read at a time. Appends get a turn in between. */
const windowBytes = 512 * 1024
const entriesPerRead = 1000

export class UploadPosition {
  readonly #store: OpenStore
  readonly #writtenOnce: WrittenOnce

  constructor(store: OpenStore, writtenOnce: WrittenOnce) {
    this.#store = store
    this.#writtenOnce = writtenOnce
  }

  get state(): UploadState | undefined {
    return this.#store.backlog.next
  }

  /** Erasure calls the function when it waits for the upload position. It must not reject. */
  onWaiting(catchUp: () => Promise<void>): void {
    this.#store.backlog.catchUp = catchUp
  }

  /** The position behind all earlier writes, once they would survive a loss of power. */
  async end(): Promise<Position> {
    const { writer } = this.#store
    const position = await writer.exclusively(async () => this.#applied())
    await writer.sync()
    return position
  }

  /** Sets the first upload position at the end of the store. */
  async take(note: unknown, isIncomplete: boolean): Promise<void> {
    // Only a store with a segment has a `state`.
    await this.#store.writer.write([copyMark, { type: 'del', key: receiptKey }], { sync: true })
    this.#store.backlog.next = {
      position: await this.end(),
      movedAt: 0,
      turns: [],
      note,
      isIncomplete,
    }
    await this.change({})
  }

  /** Resolves when the change is durable. A lapsed upload position stays so. */
  async change(changes: Partial<Omit<UploadState, 'isLapsed' | 'movedAt'>>): Promise<void> {
    const { backlog, writer, upkeep } = this.#store
    // The note must not tell of writes that a loss of power could undo.
    await writer.sync()
    const before = backlog.firstSegment
    backlog.next = { ...backlog.next!, ...changes, movedAt: Date.now() }
    await upkeep.checkpoints.store()
    if (backlog.firstSegment > before) upkeep.noteTrimmed()
  }

  /** For a store that has no writes of its own. */
  async moveToEnd(): Promise<void> {
    await this.change({ position: await this.end() })
  }

  /** For a store that is open without its bucket: it need not keep groups that the bucket would not get. */
  async skipCopies(): Promise<void> {
    const position = await this.endOfCopies(this.state!.position)
    if (position !== undefined) await this.change({ position })
  }

  /** Resolves with the end of the store, or with undefined if it may have a write of its own behind the position. */
  async endOfCopies(
    after: Position,
    isOwn: (operations: readonly Operation[]) => boolean = () => true,
  ): Promise<Position | undefined> {
    const end = await this.end()
    let hasOwn = false
    let position: Position | undefined = after
    do position = await this.read(position, end, windowBytes, (batch) => (hasOwn ||= isOwn(batch)))
    while (position !== undefined && position !== end && !hasOwn)
    return hasOwn ? undefined : position
  }

  /** Gives up the groups that wait for an upload. Only a snapshot can continue the copy. */
  async lapse(): Promise<void> {
    const { backlog, upkeep } = this.#store
    if (backlog.lapse()) await upkeep.checkpoints.store()
    upkeep.noteTrimmed()
  }

  /** Makes the directory independent of its bucket. */
  async drop(): Promise<void> {
    const { backlog, writer, upkeep } = this.#store
    await writer.write([copyMark, { type: 'del', key: receiptKey }], { sync: true })
    backlog.next = undefined
    await upkeep.checkpoints.store()
  }

  /** With a `note`, the upload position begins anew at the position of the snapshot, also if it has lapsed. */
  async snapshot(note?: unknown): Promise<UploadSnapshot> {
    const { level, segments, writer, values, backlog, upkeep } = this.#store
    const { snapshot, position, generation } = await writer.exclusively(async () => {
      const position = this.#applied()
      if (note !== undefined)
        backlog.next = { ...backlog.next!, position, note, isLapsed: undefined }
      return { snapshot: level.snapshot(), position, generation: segments.readers.enter() }
    })
    let closed: Promise<void> | undefined
    // A second `leave` would count for another reader, whose segments could then be deleted.
    const close = (): Promise<void> =>
      (closed ??= snapshot.close().finally(() => segments.readers.leave(generation)))
    try {
      await (note === undefined ? writer.sync() : this.change({}))
    } catch (error) {
      await close()
      throw error
    }
    async function* entries(): AsyncGenerator<Entry[], void, undefined> {
      await upkeep.checkTables()
      await using iterator = level.iterator({ snapshot, highWaterMarkBytes: 256 * 1024 })
      for (;;) {
        const stored = await iterator.nextv(entriesPerRead)
        if (stored.length === 0) return await upkeep.checkTables()
        for (let from = 0, to = 0; from < stored.length; from = to) {
          for (let bytes = 0; to < stored.length && bytes < windowBytes; to++)
            bytes += values.locationOf(stored[to]![1])?.length ?? 0
          const some = stored.slice(from, to)
          const found = await values.resolve(some.map(([, value]) => value))
          found.forEach(checkIntact)
          yield some.flatMap(([key], at): Entry[] =>
            receiptKey.equals(key) ? [] : [[key, found[at]!]],
          )
        }
      }
    }
    return { position, entries, close }
  }

  /**
   * Calls `take` with the store's own batches between two positions, until they have about `bytesMax`. Resolves
   * with the position behind the last one, or with undefined if the upload position has lapsed: then the batches may be
   * wrong. Rejects with GOETHE_CORRUPT.
   */
  async read(
    after: Position,
    through: Position,
    bytesMax: number,
    take: (operations: readonly Operation[]) => void,
  ): Promise<Position | undefined> {
    const { segments, backlog } = this.#store
    let position = after
    let bytes = 0
    const generation = segments.readers.enter()
    try {
      while (position.group < through.group && bytes < bytesMax && !backlog.next!.isLapsed) {
        const segment = segments.find(position.segment)
        if (segment === undefined || position.segment > through.segment) {
          throw damageAt(
            { path: segments.pathOf(position.segment) },
            position,
            'groups are missing',
          )
        }
        const end = segment.number === through.segment ? through.offset : segment.end
        if (position.offset >= end) {
          position = { segment: segment.number + 1, offset: 0, group: position.group }
          continue
        }
        const next = await readGroups(segment, position, end, take)
        bytes += next.offset - position.offset
        position = next
      }
    } catch (error) {
      if (!backlog.next!.isLapsed) throw error
    } finally {
      segments.readers.leave(generation)
    }
    if (backlog.next!.isLapsed) return undefined
    return position.group < through.group ? position : through
  }

  /** Bytes of all groups behind a position. */
  bytesAfter({ segment, offset }: Position): number {
    const later = this.#store.segments.all.filter(({ number }) => number >= segment)
    return later.reduce((sum, { number, end }) => sum + end - (number === segment ? offset : 0), 0)
  }

  /** About how many bytes the entries of the store have. */
  async bytes(): Promise<number> {
    const { level, segments } = this.#store
    const tables = await level.approximateSize(Uint8Array.of(0), Uint8Array.of(255))
    return segments.space.usedBytes + tables
  }

  /** Writes a batch that `read` skips. The same batch stores the `receipt`, which says where it came from. */
  async write(
    operations: readonly WriteOperation[],
    receipt?: string,
    sync = false,
  ): Promise<void> {
    const batch: WriteOperation[] = [copyMark, ...operations]
    if (receipt !== undefined)
      batch.push({ type: 'put', key: receiptKey, value: Buffer.from(receipt) })
    await this.#store.writer.write(batch, { sync })
  }

  /** The last receipt that was written. */
  async receipt(): Promise<string | undefined> {
    await this.settled()
    const [value] = await new LevelView(this.#store).getMany([receiptKey])
    return value && Buffer.from(value).toString()
  }

  /** Resolves when LevelDB has all earlier writes. */
  async settled(): Promise<void> {
    await this.#store.writer.afterWrites(() => undefined)
  }

  /** True if a put of this key needs `replaces`, unless the key is new. */
  mayBeLarge(key: Uint8Array): boolean {
    return this.#writtenOnce.has(key)
  }

  #applied(): Position {
    const { writer } = this.#store
    if (writer.failure !== undefined) throw writer.failure
    return writer.applied
  }
}

/** Reads at least one group, and checks every byte of it. */
async function readGroups(
  segment: Segment,
  { offset, group }: Position,
  end: number,
  take: (operations: readonly Operation[]) => void,
): Promise<Position> {
  let bytes = await segment.read(offset, Math.min(windowBytes, end - offset))
  let at = 0
  const damage = (): Error =>
    damageAt(segment, { offset: offset + at }, 'a group does not match its checksum')
  do {
    const header = decodeGroupHeader(bytes, at, segment.salt)
    if (header?.number !== group + 1) throw damage()
    const size = groupBytes(header)
    if (at + size > bytes.length) {
      if (at > 0) break
      bytes = await segment.read(offset, size)
      if (bytes.length < size) throw damage()
    }
    const operations = ownOperations(bytes, at, header)
    if (operations === undefined) throw damage()
    if (operations.length > 0) take(operations)
    at += size
    group++
  } while (at + groupHeaderBytes <= bytes.length)
  return { segment: segment.number, offset: offset + at, group }
}

/** Returns an empty list for a copy, and undefined for a damaged group. */
function ownOperations(bytes: Buffer, at: number, header: GroupHeader): Operation[] | undefined {
  const from = at + groupHeaderBytes
  const to = from + header.operationBytes
  if (crc32Of(bytes, from, to) !== header.checksum) return undefined
  const stored = decodeOperations(bytes.subarray(from, to))
  const operations: Operation[] = []
  if (stored[0]?.type === 'del' && markKey.equals(stored[0].key)) return operations
  for (const one of stored) {
    if (one.type !== 'large') {
      operations.push(one)
      continue
    }
    const value = bytes.subarray(at + one.offset, at + one.offset + one.length)
    if (one.offset < 0 || crc32Of(value, 0, value.length) !== one.checksum) return undefined
    operations.push({ type: 'put', key: one.key, value })
  }
  return operations
}
