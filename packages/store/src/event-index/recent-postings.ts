/**
 * The postings of the writes since a checkpoint, in memory.
 *
 * A *posting* is an entry of the event index. It leads from a label, such as a topic or a tag, to an event in a stored
 * block. It has `postingWords` words of 32 bits, and `field` has their offsets. A *removal* hides the earlier postings
 * of one block, which three words name.
 */
import {
  type Fetches,
  type PostingSource,
  type Visit,
  compareIds,
  field,
  firstNotBefore,
  idAt,
  postingWords,
  removalWords,
  unknownTags,
  disorderedTags,
} from '../format/posting.js'
import { sortPostings } from './sort-postings.js'

interface Removal {
  /** The words that name the block. */
  readonly name: readonly [number, number, number]
  /** It hides the postings before this offset. */
  end: number
}

export class RecentPostings implements PostingSource {
  removalCount = 0
  /** True once there is a posting of a damaged block, which may have any tag. */
  hasUnknownTags = false
  /** True once there is a posting of a block that has tagged events out of order. */
  mayHaveDisorder = false
  #words = new Uint32Array(0)
  #end = 0
  /** The offsets of the postings with the lowest and the highest id. */
  #first = 0
  #last = 0
  /** The offsets of each label's postings. Most labels have only one. */
  readonly #lists = new Map<number, number | number[]>()
  /** The lists have the postings before this offset. Searches add the rest, so mere writers pay nothing for them. */
  #listedEnd = 0
  readonly #unsorted = new Set<number>()
  /** By the lower word of the block's id. */
  readonly #removals = new Map<number, Removal[]>()

  /** The number of postings and removals. */
  get size(): number {
    return this.#end / postingWords + this.removalCount
  }

  get firstId(): bigint {
    return this.#end === 0 ? 1n : idAt(this.#words, this.#first + field.id)
  }

  get lastId(): bigint {
    return this.#end === 0 ? 0n : idAt(this.#words, this.#last + field.id)
  }

  /** Copies a posting. */
  readonly add = (posting: Uint32Array): void => {
    const at = this.#end
    if (at === this.#words.length) this.#grow()
    const words = this.#words
    for (let word = 0; word < postingWords; word++) words[at + word] = posting[word]!
    this.#end += postingWords
    if (this.#compare(at, this.#last) > 0) this.#last = at
    else if (this.#compare(at, this.#first) < 0) this.#first = at
    if (posting[field.label] === unknownTags) this.hasUnknownTags = true
    else if (posting[field.label] === disorderedTags) this.mayHaveDisorder = true
  }

  /** Hides all postings so far of the block that a posting names. */
  remove(posting: Uint32Array): void {
    const at = field.blockId
    const known = this.#removalOf(posting, at)
    if (known !== undefined) return void (known.end = this.#end)
    const removal: Removal = {
      name: [posting[at]!, posting[at + 1]!, posting[at + 2]!],
      end: this.#end,
    }
    const others = this.#removals.get(posting[at]! | 0)
    if (others === undefined) this.#removals.set(posting[at]! | 0, [removal])
    else others.push(removal)
    this.removalCount++
  }

  removes(words: Uint32Array, at: number): boolean {
    return this.#removalOf(words, at) !== undefined
  }

  visit(from: Uint32Array, reverse: boolean, _: Fetches, visit: Visit): void {
    const list = this.#listOf(from[field.label]! | 0)
    if (list === undefined) return
    const words = this.#words
    const start = firstNotBefore(list.length, (number) => {
      const order = compareIds(words, list[number]! + field.id, from, field.id)
      return reverse ? order <= 0 : order < 0
    })
    const step = reverse ? -1 : 1
    for (let next = reverse ? start - 1 : start; next >= 0 && next < list.length; next += step) {
      const at = list[next]!
      if (!this.#isHidden(at) && !visit(words, at)) return
    }
  }

  /** The postings that no removal here hides, in their order. */
  sorted(): { words: Uint32Array; offsets: Int32Array } {
    const offsets = new Int32Array(this.#end / postingWords)
    let count = 0
    for (let at = 0; at < this.#end; at += postingWords)
      if (!this.#isHidden(at)) offsets[count++] = at
    return { words: this.#words, offsets: sortPostings(this.#words, offsets.subarray(0, count)) }
  }

  /** The words of all removals, in no order. */
  removals(): Uint32Array {
    const words = new Uint32Array(this.removalCount * removalWords)
    let at = 0
    for (const some of this.#removals.values()) {
      for (const { name } of some) for (const word of name) words[at++] = word
    }
    return words
  }

  #list(at: number): void {
    const label = this.#words[at + field.label]! | 0
    const list = this.#lists.get(label)
    if (list === undefined) return void this.#lists.set(label, at)
    const isOne = typeof list === 'number'
    if (this.#compare(at, isOne ? list : list[list.length - 1]!) < 0) this.#unsorted.add(label)
    if (isOne) this.#lists.set(label, [list, at])
    else list.push(at)
  }

  #listOf(label: number): readonly number[] | undefined {
    for (; this.#listedEnd < this.#end; this.#listedEnd += postingWords) this.#list(this.#listedEnd)
    const list = this.#lists.get(label)
    if (typeof list === 'number') return [list]
    if (this.#unsorted.size === 0 || !this.#unsorted.delete(label)) return list
    // A merge leaves a thousand hidden postings, which each seek would have to pass.
    const visible = list!.filter((at) => !this.#isHidden(at))
    visible.sort((one, other) => this.#compare(one, other))
    if (visible.length === 0) this.#lists.delete(label)
    else this.#lists.set(label, visible)
    return visible
  }

  #isHidden(at: number): boolean {
    return (
      this.removalCount > 0 && at < (this.#removalOf(this.#words, at + field.blockId)?.end ?? 0)
    )
  }

  #removalOf(words: Uint32Array, at: number): Removal | undefined {
    return this.#removals
      .get(words[at]! | 0)
      ?.find(({ name }) => name[1] === words[at + 1] && name[2] === words[at + 2])
  }

  #compare(one: number, other: number): number {
    return compareIds(this.#words, one + field.id, this.#words, other + field.id)
  }

  #grow(): void {
    const larger = new Uint32Array(Math.max(2 * this.#end, 64 * postingWords))
    larger.set(this.#words)
    this.#words = larger
  }
}
