/**
 * The reads of a store. Each one keeps the segments that it may need until it has ended.
 *
 * *Segments* are the files to which the store writes first. LevelDB gets the keys later, and has only the location of
 * a large value, which `values.resolve` then reads from its segment. A `LevelView` shows LevelDB together with the
 * writes that it has not got yet.
 */
import { nextTurn } from '@goethe/core/internal/support'
import type { AbstractIteratorOptions, AbstractSnapshot } from 'abstract-level'
import type { Reads } from '../leveldb/checked-reads.js'
import { LevelView } from '../leveldb/level-view.js'
import { checkIntact } from '../segments/value-reader.js'
import type { Later } from '../system/later.js'
import { ImmediateReads } from './immediate-reads.js'
import { SegmentSnapshot } from './segment-snapshot.js'
import type { StoreHandle } from './store-handle.js'

type Bytes = Uint8Array
export type IteratorOptions = AbstractIteratorOptions<Bytes, Bytes>

export interface ReadOptions {
  snapshot?: AbstractSnapshot | undefined
  /** Returns a damaged value as an empty one instead of rejecting; see `value-reader.ts`. */
  emptyIfDamaged?: boolean | undefined
}

export class StoreReads {
  readonly #store: StoreHandle
  readonly #immediate = new ImmediateReads()
  /** The log compares a block with its checksum and its key, and its version with the index or the commit. */
  readonly #provesItself = (key: Bytes): boolean =>
    this.#store.parts?.events.isBlockKey(key) === true

  constructor(store: StoreHandle) {
    this.#store = store
  }

  async getMany(
    keys: Bytes[],
    { snapshot, emptyIfDamaged }: ReadOptions,
  ): Promise<(Bytes | undefined)[]> {
    const parts = this.#store.opened()
    const { directory, segments, values, loop } = parts
    const generation = segments.readers.enter()
    try {
      let stored = snapshot === undefined ? this.#immediate.read(parts, keys) : undefined
      if (stored === undefined)
        stored = await this.withView(snapshot, (view) => view.getMany(keys, this.#provesItself))
      else if (loop.needsTurn()) await nextTurn()
      if (stored.every((value) => values.locationOf(value) === undefined)) return stored
      const found = await values.resolve(stored)
      if (emptyIfDamaged !== true) found.forEach(checkIntact)
      return found
    } catch (error) {
      throw directory.explain(error)
    } finally {
      segments.readers.leave(generation)
    }
  }

  /** Reads a few keys synchronously, as with `emptyIfDamaged`. Returns undefined if that might block the event loop. */
  getNow(keys: readonly Bytes[], checked: Bytes | undefined): (Bytes | undefined)[] | undefined {
    const parts = this.#store.opened()
    const stored = parts.loop.needsTurn() ? undefined : this.#immediate.read(parts, keys, checked)
    return stored && parts.values.resolveNow(stored)
  }

  /** Begins to read the entries of an iterator, which must call `leave` at its end. */
  iterate(options: IteratorOptions): { below: Later<Reads>; leave: () => void } {
    const parts = this.#store.opened()
    const { segments, writer } = parts
    const reader = segments.readers.enterFixed()
    const open = (view: LevelView): Reads => {
      reader.lastSegment = segments.current?.number ?? 0
      return view.reads(options)
    }
    const { snapshot } = options as ReadOptions
    const [first, last] = [options.gte ?? options.gt, options.lte ?? options.lt]
    const isCurrent = first && last && writer.pending?.hasBetween(first, last) === false
    const below =
      snapshot === undefined && isCurrent
        ? open(new LevelView(parts))
        : this.withView(snapshot, open)
    return { below, leave: () => segments.readers.leaveFixed(reader) }
  }

  snapshot(options: object): SegmentSnapshot {
    const { segments } = this.#store.opened()
    const reader = segments.readers.enterFixed()
    const below = this.withView(undefined, (view) => {
      reader.lastSegment = segments.current?.number ?? 0
      return view.frozen()
    })
    return new SegmentSnapshot(options, below, () => segments.readers.leaveFixed(reader))
  }

  /** Calls a function with a view that has all earlier writes, or those before the snapshot. */
  withView<Result>(
    snapshot: AbstractSnapshot | undefined,
    run: (view: LevelView) => Result,
  ): Later<Result> {
    const parts = this.#store.opened()
    if (snapshot === undefined)
      return parts.writer.read((unwritten) => run(new LevelView(parts, unwritten)))
    return Promise.resolve((snapshot as SegmentSnapshot).below).then((view) => {
      parts.writer.checkTrusted()
      return run(view)
    })
  }
}
