/**
 * An abstract-level database for event logs. LevelDB writes a large value several times: to its log, to a
 * table, and again in each compaction. This database appends large values to files that never change, and
 * LevelDB has only a pointer to each.
 */
import { randomBytes } from 'node:crypto'
import { mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { lockDirectory } from '@goethe/directory-lock'
import { GoetheError, type SegmentSpace } from '@goethe/core'
import { type AbstractIteratorOptions, AbstractLevel, AbstractSnapshot } from 'abstract-level'
import { ClassicLevel } from 'classic-level'
import type { Index } from './index-writer.js'
import { Pointers, markBytes } from './pointer.js'
import { Upkeep } from './upkeep.js'
import type { StoreParts } from './reclaim.js'
import { replay } from './replay.js'
import { SegmentBatch } from './segment-batch.js'
import { SegmentIterator } from './segment-iterator.js'
import { Segments } from './segments.js'
import { type Position, type StoreState, readState } from './store-state.js'
import { ValueReader } from './value-reader.js'
import { WrittenOnce } from './written-once.js'
import { type WriteOperation, Writer, type WriterOptions } from './writer.js'
import { Pace } from './pace.js'

export interface SegmentLevelOptions {
  keyEncoding?: string | undefined
  valueEncoding?: string | undefined
  createIfMissing?: boolean | undefined
  errorIfExists?: boolean | undefined
  /** Values of this size and larger ones are written only once. Default: 1 KiB. */
  largeBytes?: number | undefined
  /** When a file of large values has this size, the next one begins. Default: 64 MiB. */
  segmentBytes?: number | undefined
  /**
   * What the keys of values that are written once begin with. Only these values go to segments, and a put
   * in place of one needs the option `replaces`. By default any large value goes to a segment, and the
   * database looks up each key that is written, to know which space is free.
   */
  writtenOnce?: readonly string[] | undefined
  /** True if the caller keeps the directory to this process, so that the database need not. */
  isLocked?: boolean | undefined
}

type Bytes = Uint8Array
type PrivateOperation = { type: 'put'; key: Bytes; value: Bytes } | { type: 'del'; key: Bytes }
type IteratorOptions = AbstractIteratorOptions<Bytes, Bytes>
interface KeyOptions {
  keyEncoding?: string | object | undefined
}
interface ReadOptions {
  snapshot?: AbstractSnapshot | undefined
}

const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

/** The buffer of LevelDB. Its default of 4 MiB makes writes of many keys slow. */
const writeBufferSize = 64 * 1024 * 1024

/** The store has LevelDB write a table when its buffer has this size. */
const flushBytes = writeBufferSize / 2

const keysNowMax = 32
const getsPerTurn = 32

/** Number of keys that `clear` deletes at a time. */
const clearKeysMax = 1000

/** The property with which a log marks a database whose directory it has locked. */
const lockKey = Symbol.for('@goethe/core/directory-lock')

/** What an open database consists of. */
interface Parts extends StoreParts {
  readonly upkeep: Upkeep
}

export class SegmentLevel<K = string, V = string> extends AbstractLevel<Bytes, K, V> {
  readonly location: string
  readonly #settings: Pick<WriterOptions, 'largeBytes' | 'segmentBytes' | 'writtenOnce'>
  readonly #isLocked: boolean
  readonly #getPace = new Pace(2)
  #gets = 0
  #parts: Parts | undefined
  #unlock: () => void = () => undefined

  constructor(
    location: string,
    {
      largeBytes = 1024,
      segmentBytes = 64 * 1024 * 1024,
      writtenOnce,
      isLocked = false,
      ...options
    }: SegmentLevelOptions = {},
  ) {
    super(
      {
        encodings: { view: true },
        createIfMissing: true,
        errorIfExists: true,
        explicitSnapshots: true,
        has: true,
        additionalMethods: { approximateSize: true, compactRange: true },
        // Tells the log that it may write the next commit before this one is done.
        ...{ orderedBatches: true },
        // Tells the log that earlier programs cannot read its directory.
        ...{ segments: true },
      },
      options as object,
    )
    this.location = location
    this.#settings = { largeBytes, segmentBytes, writtenOnce: new WrittenOnce(writtenOnce) }
    this.#isLocked = isLocked
  }

  /** The disk space of the segments; undefined unless the database is open. */
  get space(): SegmentSpace | undefined {
    return this.#parts?.segments.space
  }

  async _open({
    createIfMissing,
    errorIfExists,
  }: {
    createIfMissing: boolean
    errorIfExists: boolean
  }): Promise<void> {
    const directory = join(this.location, 'segments')
    if (createIfMissing) await mkdir(this.location, { recursive: true })
    this.#lock()
    let index: Index | undefined
    try {
      const state = await readState(directory)
      if (state !== undefined && !state.isClean) await removeLogs(this.location)
      // LevelDB opens by itself in the next turn, so it must not exist before.
      index = new ClassicLevel(this.location, { ...views, writeBufferSize })
      await index.open({ createIfMissing, errorIfExists })
      await this.#begin(index, directory, state)
    } catch (error) {
      await index?.close().catch(() => undefined)
      this.#unlock()
      // LevelDB's own message says that it is not open, and its cause says why.
      throw (error as Error).cause ?? error
    }
  }

  async #begin(index: Index, directory: string, found: StoreState | undefined): Promise<void> {
    const state = found ?? newState()
    const pointers = new Pointers(state.mark)
    const segments = await Segments.open(directory, state, found === undefined)
    const writerAt = (position: Position): Writer =>
      new Writer({
        segments,
        pointers,
        index,
        ...this.#settings,
        flushBytes,
        position,
        onFirstWrite: () => this.#opened.upkeep.beforeFirstWrite(),
        onFull: () => this.#parts?.upkeep.begin(),
        onUnused: (bytes) => this.#parts?.upkeep.noteUnused(bytes),
        onTrimmed: () => this.#parts?.upkeep.noteTrimmed(),
      })
    let writer = writerAt(state.flushed)
    if (!state.isClean) {
      try {
        writer = writerAt(await replay(segments, state.flushed, (group) => writer.repeat(group)))
      } catch (error) {
        await segments.close()
        throw error
      }
    }
    const parts = { index, segments, pointers, values: new ValueReader(segments, pointers), writer }
    this.#parts = { ...parts, upkeep: new Upkeep(parts, state, this.#settings.segmentBytes) }
  }

  async _close(): Promise<void> {
    const { index, segments, upkeep } = this.#opened
    try {
      await upkeep.close()
    } finally {
      await index.close()
      await segments.close()
      this.#parts = undefined
      this.#unlock()
    }
  }

  async _get(key: Bytes, { snapshot }: ReadOptions): Promise<Bytes | undefined> {
    const [value] = await this._getMany([key], { snapshot })
    return value
  }

  async _getMany(keys: Bytes[], { snapshot }: ReadOptions): Promise<(Bytes | undefined)[]> {
    const { index, segments, values, writer } = this.#opened
    const generation = segments.readers.enter()
    try {
      await writer.afterWrites(nothing)
      const stored =
        (snapshot === undefined ? this.#getNow(keys) : undefined) ??
        (await index.getMany(keys, await reading(snapshot)))
      if (stored.every((value) => values.placeOf(value) === undefined)) return stored
      return await values.resolve(stored)
    } finally {
      segments.readers.leave(generation)
    }
  }

  /** Reads a few keys without the thread pool, but not always: a loop of reads must not block timers. */
  #getNow(keys: readonly Bytes[]): (Bytes | undefined)[] | undefined {
    if (keys.length > keysNowMax || ++this.#gets % getsPerTurn === 0) return undefined
    const { index } = this.#opened
    return this.#getPace.try(() => keys.map((key) => index.getSync(key)))
  }

  async _has(key: Bytes, { snapshot }: ReadOptions): Promise<boolean> {
    await this.#opened.writer.afterWrites(nothing)
    return this.#opened.index.has(key, await reading(snapshot))
  }

  async _hasMany(keys: Bytes[], { snapshot }: ReadOptions): Promise<boolean[]> {
    await this.#opened.writer.afterWrites(nothing)
    return this.#opened.index.hasMany(keys, await reading(snapshot))
  }

  _iterator(options: IteratorOptions): SegmentIterator<K, V> {
    const { index, segments, values, writer } = this.#opened
    const generation = segments.readers.enter()
    const leave = (): void => {
      segments.readers.leave(generation)
    }
    const { snapshot } = options as ReadOptions
    const below =
      snapshot === undefined
        ? writer.afterWrites(() => index.iterator({ ...options, ...views }))
        : reading(snapshot).then((own) => index.iterator({ ...options, ...own }))
    return new SegmentIterator(this, below, values, options, leave)
  }

  _snapshot(options: object): SegmentSnapshot {
    const { index, segments, writer } = this.#opened
    const { readers } = segments
    const generation = readers.enter()
    const below = writer.afterWrites(() => index.snapshot())
    return new SegmentSnapshot(options, below, () => {
      readers.leave(generation)
    })
  }

  _put(key: Bytes, value: Bytes, options: { sync?: boolean }): Promise<void> {
    return this._batch([{ type: 'put', key, value }], options)
  }

  _del(key: Bytes, options: { sync?: boolean }): Promise<void> {
    return this._batch([{ type: 'del', key }], options)
  }

  _batch(operations: readonly PrivateOperation[], { sync }: { sync?: boolean }): Promise<void> {
    return this.#write(operations, sync === true)
  }

  _chainedBatch(): SegmentBatch<K, V> {
    return new SegmentBatch(this, (operations, sync) => this.#write(operations, sync))
  }

  async _clear(options: IteratorOptions): Promise<void> {
    await this.#opened.writer.afterWrites(nothing)
    const own = await reading((options as ReadOptions).snapshot)
    const keys = this.#opened.index.keys({ ...options, ...own })
    try {
      for (;;) {
        const some = await keys.nextv(clearKeysMax)
        if (some.length === 0) return
        await this._batch(
          some.map((key) => ({ type: 'del', key })),
          {},
        )
      }
    } finally {
      await keys.close()
    }
  }

  /** Makes all writes durable that have resolved. Later ones go on meanwhile. */
  async sync(): Promise<void> {
    await this.#opened.writer.sync()
  }

  /** Disk space of the entries between two keys, without large values. */
  approximateSize<Key = K>(start: Key, end: Key, options?: KeyOptions): Promise<number> {
    const [first, last] = this.#encodeKeys([start, end], options)
    return this.#opened.index.approximateSize(first!, last!)
  }

  /**
   * Frees the space of deleted entries between two keys. Unless `erases` is false, also erases
   * everything that was deleted from the segments.
   */
  async compactRange<Key = K>(
    start: Key,
    end: Key,
    options?: KeyOptions & { erases?: boolean },
  ): Promise<void> {
    const [first, last] = this.#encodeKeys([start, end], options)
    await this.#opened.upkeep.compact(first!, last!, options?.erases !== false)
  }

  get #opened(): Parts {
    if (this.#parts === undefined) {
      throw new GoetheError('GOETHE_CLOSED', `The store in ${this.location} is closed`)
    }
    return this.#parts
  }

  #encodeKeys(keys: readonly unknown[], options: KeyOptions | undefined): Bytes[] {
    const name = options?.keyEncoding
    const encoding = name === undefined ? this.keyEncoding() : this.keyEncoding(name as 'view')
    return keys.map((key) => (encoding as { encode(key: unknown): Bytes }).encode(key))
  }

  #write(operations: readonly WriteOperation[], sync: boolean): Promise<void> {
    return operations.length === 0 ? Promise.resolve() : this.#opened.writer.write(operations, sync)
  }

  /** Locks the directory, unless somebody has done so. */
  #lock(): void {
    if (this.#isLocked || lockKey in this) return
    const { lock, refusal } = lockDirectory(this.location)
    if (refusal !== undefined) {
      throw Object.assign(new Error(`The store in ${this.location} is already open`), {
        code: 'LEVEL_LOCKED',
      })
    }
    // Tells a log that opens later that it need not lock the directory.
    Object.defineProperty(this, lockKey, { value: lock, configurable: true })
    this.#unlock = () => {
      Reflect.deleteProperty(this, lockKey)
      lock.release()
    }
  }
}

class SegmentSnapshot extends AbstractSnapshot {
  /** A promise while LevelDB lacks earlier writes. */
  readonly below: AbstractSnapshot | Promise<AbstractSnapshot>
  readonly #leave: () => void

  constructor(
    options: object,
    below: AbstractSnapshot | Promise<AbstractSnapshot>,
    leave: () => void,
  ) {
    // The declaration lacks the options, which name the owner of the snapshot.
    super(...([options] as unknown as []))
    this.below = below
    this.#leave = leave
  }

  async _close(): Promise<void> {
    this.#leave()
    await (await this.below).close()
  }
}

/** The options with which LevelDB reads. */
async function reading(
  snapshot: AbstractSnapshot | undefined,
): Promise<typeof views & ReadOptions> {
  if (snapshot === undefined) return views
  return { ...views, snapshot: await (snapshot as SegmentSnapshot).below }
}

function nothing(): void {}

/**
 * Removes the logs of LevelDB after a crash: the segments have everything that is in them. They may also
 * have what the segments have lost, if the power failed.
 */
async function removeLogs(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (/^\d+\.log$/.test(name)) await rm(join(directory, name))
  }
}

function newState(): StoreState {
  const flushed = { segment: 1, offset: 0, group: 0 }
  return { mark: randomBytes(markBytes), flushed, isClean: true, mustErase: false, segments: [] }
}
