/** Finds the blocks that may have an event that matches a query, part of the log by part. */
import type { CheckedQuery, Term } from '../arguments/event-query.js'
import { segmentReadsMax } from '../limits.js'
import { labelHash } from '../format/label-hash.js'
import type { LabelIndex } from './label-index.js'
import { partOf } from './label-parts.js'
import { type Postings, type Segment, decodePart, partKey, rangeMark } from './label-records.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'

/**
 * Blocks that follow each other in the log, by the ids of the last event of the first and the last
 * block. Most spans are one block.
 */
export interface BlockSpan {
  readonly first: bigint
  readonly last: bigint
}

/** What was found in a part of the log. */
export interface Found {
  /** In the order of the log. */
  readonly spans: readonly BlockSpan[]
  /** The next search continues after this id, or in reverse before it. Undefined at the end. */
  readonly next: bigint | undefined
}

/** An item of a query by the hashes of its labels. Each element has alternatives. */
type HashedItem = readonly (readonly number[])[]

interface SearchedPart {
  readonly segment: Segment
  readonly number: number
  readonly name: string
  /** Undefined until it is read; an error if it is damaged. */
  postings: Postings | Error | undefined
}

const noPostings: Postings = { hashes: new Uint32Array(0), ids: new BigUint64Array(0) }

export class LabelSearch {
  readonly #store: Store
  readonly #index: LabelIndex
  readonly #items: readonly HashedItem[]
  readonly #hashes: readonly number[]

  constructor(store: Store, index: LabelIndex, { items }: CheckedQuery) {
    this.#store = store
    this.#index = index
    this.#items = items.map(({ types, tags }) => [
      ...tags.map((tag) => [hashOf('tag', tag)]),
      ...(types === undefined ? [] : [types.map((type) => hashOf('type', type))]),
    ])
    this.#hashes = [...new Set(this.#items.flat(2))]
  }

  /** Searches the blocks whose last id is higher than `after`. */
  async following(after: bigint): Promise<Found> {
    const segments = this.#index.segments.filter(({ lastId }) => lastId > after)
    if (segments.length === 0) {
      return { spans: this.#recent().filter(({ last }) => last > after), next: undefined }
    }
    const some = segments.slice(0, segmentReadsMax)
    const spans = await this.#spansIn(some)
    if (spans === undefined) return this.following(after)
    return { spans: spans.filter(({ last }) => last > after), next: some.at(-1)!.lastId }
  }

  /** Searches the blocks whose last id is lower than `before`, the last ones first. */
  async preceding(before: bigint): Promise<Found> {
    const { segments } = this.#index
    const covered = segments.at(-1)?.lastId ?? 0n
    if (before > covered + 1n) {
      const spans = this.#recent().filter(({ first }) => first < before)
      return { spans, next: covered === 0n ? undefined : covered + 1n }
    }
    const count = segments.filter((_, at) => (segments[at - 1]?.lastId ?? 0n) + 1n < before).length
    const from = Math.max(count - segmentReadsMax, 0)
    const spans = await this.#spansIn(segments.slice(from, count))
    if (spans === undefined) return this.preceding(before)
    const next = from === 0 ? undefined : segments[from - 1]!.lastId + 1n
    return { spans: spans.filter(({ first }) => first < before), next }
  }

  #recent(): BlockSpan[] {
    const { recent, unknown } = this.#index
    const spans = this.#spans((hash) => recent.find(hash).map((id) => ({ first: id, last: id })))
    return unknown.length === 0 ? spans : united([...spans, ...unknown])
  }

  /** Undefined if a segment was merged meanwhile: the index then knows the new one. */
  async #spansIn(segments: readonly Segment[]): Promise<BlockSpan[] | undefined> {
    const parts = this.#partsOf(segments)
    if (parts.some(({ postings }) => postings === undefined)) {
      await this.#read(parts.filter(({ postings }) => postings === undefined))
      const known = this.#index.segments
      if (!segments.every((segment) => known.includes(segment))) return undefined
    }
    const spans: BlockSpan[] = []
    for (const segment of segments) {
      const found = this.#spans((hash) => {
        const number = partOf(hash, segment.partBits)
        const { postings } = parts.find(
          (part) => part.segment === segment && part.number === number,
        )!
        return postings instanceof Error ? [this.#wholeOf(segment)] : spansOf(postings!, hash)
      })
      for (const span of found) spans.push(span)
    }
    return spans
  }

  /** Where a part is damaged, any block of its segment may have the label. */
  #wholeOf(segment: Segment): BlockSpan {
    const { segments } = this.#index
    const before = segments[segments.indexOf(segment) - 1]
    return { first: (before?.lastId ?? 0n) + 1n, last: segment.lastId }
  }

  /** The parts of segments that have the labels of the query, with what is known of them. */
  #partsOf(segments: readonly Segment[]): SearchedPart[] {
    const { cache } = this.#index
    const parts: SearchedPart[] = []
    for (const segment of segments) {
      for (const number of new Set(this.#hashes.map((hash) => partOf(hash, segment.partBits)))) {
        const name = `labels:${segment.level}:${segment.lastId}:${number}`
        parts.push({ segment, number, name, postings: cache.get(name) as Postings | undefined })
      }
    }
    return parts
  }

  async #read(parts: readonly SearchedPart[]): Promise<void> {
    const { labels } = this.#store.keyspaces
    const keys = parts.map(({ segment, number }) => partKey(labels, segment, number))
    const values = await this.#store.getMany(keys)
    for (const [index, part] of parts.entries()) {
      const value = values[index]
      // A part without labels is not stored.
      part.postings = value === undefined ? noPostings : decoded(() => decodePart(value))
      if (part.postings instanceof Error) continue
      this.#index.cache.set(part.name, part.postings, 200 + (value?.length ?? 0))
    }
  }

  /** The blocks that may match, in their order. `find` returns the blocks with a label. */
  #spans(find: (hash: number) => BlockSpan[]): BlockSpan[] {
    if (this.#hashes.length === 1) return united(find(this.#hashes[0]!))
    const found = this.#items.flatMap((item) => {
      const each = item.map((alternatives) => alternatives.flatMap(find))
      // Every label has to be in the block, so the rarest one is enough to find it.
      return each.reduce((rarest, spans) => (weight(spans) < weight(rarest) ? spans : rarest))
    })
    return united(found)
  }
}

function hashOf(kind: 'type' | 'tag', { bytes }: Term): number {
  return labelHash(kind, bytes)
}

function spansOf({ hashes, ids }: Postings, hash: number): BlockSpan[] {
  const spans: BlockSpan[] = []
  for (let at = hashes.indexOf(hash); at !== -1; at = hashes.indexOf(hash, at + 1)) {
    const first = ids[at]!
    if (first < rangeMark) spans.push({ first, last: first })
    else {
      // The end of the range is the next id of the label.
      at = hashes.indexOf(hash, at + 1)
      spans.push({ first: first - rangeMark, last: ids[at]! - rangeMark })
    }
  }
  return spans
}

/** A range has many blocks. */
function weight(spans: readonly BlockSpan[]): number {
  return spans.reduce((sum, { first, last }) => sum + (first === last ? 1 : Infinity), 0)
}

/** Sorts spans, and joins those that overlap. */
function united(spans: BlockSpan[]): BlockSpan[] {
  if (spans.length < 2) return spans
  spans.sort((one, other) => (one.first < other.first ? -1 : one.first > other.first ? 1 : 0))
  const result: BlockSpan[] = []
  for (const span of spans) {
    const before = result.at(-1)
    if (before === undefined || span.first > before.last) result.push(span)
    else if (span.last > before.last) result[result.length - 1] = { ...before, last: span.last }
  }
  return result
}
