/** Changes the format of a log when a write needs that. */
import { GoetheError } from '../errors.js'
import { attributesStep, formatMin, has, mergedStep, segmentsStep } from './format-number.js'
import { compareBytes } from './keyspace.js'
import { formatOperation, readFormat } from './meta.js'
import type { Store, StoreOperation } from './store.js'

/** Returns why the log must not begin to store this yet, if it must not. */
export type KeepFormat = (change: 'attributes' | 'merges') => GoetheError | undefined

export class StoreFormat {
  readonly #store: Store
  readonly #key: Uint8Array
  readonly #keep: KeepFormat
  #version: number

  constructor(store: Store, version: number, keep: KeepFormat) {
    this.#store = store
    this.#key = store.keyspaces.meta.key('format')
    this.#version = version
    this.#keep = keep
  }

  get hasAttributes(): boolean {
    return has(this.#version, attributesStep)
  }

  /** The reason to refuse what would change the format, if there is one. */
  refusal(): GoetheError | undefined {
    return this.hasAttributes ? undefined : this.#keep('attributes')
  }

  /** The operation to write with the first events that have attributes. */
  forAttributes(): StoreOperation[] {
    return this.hasAttributes ? [] : [this.#with(attributesStep)]
  }

  /** The operation to write with a cursor over several topics, or one that has dead letters to handle. */
  forLogCursors(): StoreOperation[] {
    return this.forAttributes()
  }

  /** True if the log may have merged blocks. */
  get hasMerged(): boolean {
    return has(this.#version, mergedStep)
  }

  /** False while the log must keep a format without merged blocks. */
  get allowsMerges(): boolean {
    return this.hasMerged || this.#keep('merges') === undefined
  }

  /** The operation to write with a merged block. */
  forMerges(): StoreOperation[] {
    return this.hasMerged ? [] : [this.#with(mergedStep)]
  }

  #with(step: number): StoreOperation {
    return formatOperation(this.#store, this.#version + step)
  }

  /** Takes note of a written meta entry. */
  noteWrite(key: Uint8Array, value: Uint8Array): void {
    if (compareBytes(key, this.#key) === 0) this.#version = readFormat(this.#store, value)
  }
}

/** The format of a new log on this store. */
export function newFormat(store: Store): number {
  return store.root.supports.segments === true ? formatMin + segmentsStep : formatMin
}

/**
 * Returns the format that an existing log must have on this store. Throws GOETHE_FORMAT if the store cannot
 * read it.
 */
export function formatOn(store: Store, format: number): number {
  const hasSegments = store.root.supports.segments === true
  if (!has(format, segmentsStep)) return hasSegments ? format + segmentsStep : format
  if (hasSegments) return format
  throw new GoetheError(
    'GOETHE_FORMAT',
    'The store has large values in its folder `segments`: open it with `openLog` of @goethe/store, or with ' +
      '`new SegmentLevel(directory)`',
  )
}
