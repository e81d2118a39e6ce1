/**
 * Spans of ids in which a search of all topics has found only postings of removed blocks. These stay in their files until a merge is
 * worth it, and each page of all topics would pass them again. A later search begins behind such a span instead.
 */
interface Span {
  readonly firstId: bigint
  readonly lastId: bigint
}

/** Each search, and each write of an old block, looks at all of them. */
const spansMax = 32

/** Fewer postings of removed blocks in a row are not worth a note. */
export const emptyPostingsMin = 64

export class EmptySpans {
  /** They neither overlap nor touch. The last one is the newest. */
  #spans: readonly Span[] = []
  #lastId = -1n

  /** The first id from this one on, or in reverse up to it, that may be the last of a block. */
  skip(id: bigint, reverse: boolean): bigint {
    const span = id > this.#lastId ? undefined : this.#spans.find((one) => has(one, id))
    if (span === undefined) return id
    if (!reverse) return span.lastId + 1n
    return span.firstId > 0n ? span.firstId - 1n : 0n
  }

  /** No block ends between these ids, including both. */
  add(one: bigint, other: bigint): void {
    let [firstId, lastId] = one < other ? [one, other] : [other, one]
    const apart = this.#spans.filter((span) => {
      if (span.lastId + 1n < firstId || span.firstId - 1n > lastId) return true
      if (span.firstId < firstId) firstId = span.firstId
      if (span.lastId > lastId) lastId = span.lastId
      return false
    })
    this.#spans = [...apart.slice(1 - spansMax), { firstId, lastId }]
    if (lastId > this.#lastId) this.#lastId = lastId
  }

  /** Call this for each stored block. An old id returns if the store gets the entries of another log. */
  noteBlock(id: bigint): void {
    if (id <= this.#lastId && this.#spans.some((span) => has(span, id)))
      this.#spans = this.#spans.filter((span) => !has(span, id))
  }
}

function has({ firstId, lastId }: Span, id: bigint): boolean {
  return firstId <= id && id <= lastId
}
