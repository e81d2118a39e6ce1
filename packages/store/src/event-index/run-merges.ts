/**
 * The compaction of the event index. It merges runs, which are its sorted files, because a search reads a page of each.
 * A merge also drops the postings of removed blocks.
 *
 * A *posting* is one entry of the index. A run never changes, so a later run has a *removal* for each block that is
 * gone. Both are a fixed number of 32-bit words in a `Uint32Array`.
 */
import {
  comparePostings,
  compareRemovals,
  field,
  firstNotBefore,
  idAt,
  postingWords,
  removalWords,
} from '../format/posting.js'
import { pageWords } from '../format/run-format.js'
import type { RunWriter } from './run-writer.js'
import type { Run } from './run.js'

/** No merge makes a larger run, which has 768 MiB. So a merge needs bounded time and space. */
const runPostingsMax = 2 ** 24

/** Memory keeps the removals of a run until they are one for so many blocks in the earlier runs that they concern. */
const blocksPerRemoval = 8

/** A merge syncs three times, so a few small runs are not worth one. */
const smallPostings = 2 ** 14
const smallRunsMin = 4

const pagesPerRead = 64

/** Returns the last runs if they are worth a merge. Each posting takes part in about log2(runs) merges. */
export function runsToMerge(runs: readonly Run[], postingsMax = runPostingsMax): Run[] | undefined {
  let first = runs.length - 1
  let sum = sizeOf(runs[first])
  for (; first > 0; first--) {
    const size = sizeOf(runs[first - 1])
    if (size > 1.5 * Math.max(sum, smallPostings) || size + sum > postingsMax) break
    sum += size
  }
  return runs.length - first >= (sum < smallPostings ? smallRunsMin : 2)
    ? runs.slice(first)
    : undefined
}

/** Returns a run with many removals, and the earlier runs that must be written again before it can drop them. */
export function runsToPurge(runs: readonly Run[]): { run: Run; targets: Run[] } | undefined {
  for (const [at, run] of runs.entries()) {
    const targets = runs.slice(0, at).filter((earlier) => concerns(run.removals, earlier))
    const blocks = targets.reduce((sum, { facts }) => sum + facts.blocks, 0)
    if (run.removalCount * blocksPerRemoval > blocks) return { run, targets }
  }
  return undefined
}

/** Sorts removals, and keeps those that may concern an earlier run. */
export function neededRemovals(
  lists: readonly Uint32Array[],
  earlier: readonly Run[],
): Uint32Array {
  const all = new Uint32Array(lists.reduce((sum, { length }) => sum + length, 0))
  lists.reduce((at, list) => (all.set(list, at), at + list.length), 0)
  const offsets: number[] = []
  for (let at = 0; at < all.length; at += removalWords) {
    const id = idAt(all, at)
    if (earlier.some(({ firstId, lastId }) => id >= firstId && id <= lastId)) offsets.push(at)
  }
  offsets.sort((one, other) => compareRemovals(all, one, all, other))
  const needed = new Uint32Array(offsets.length * removalWords)
  let end = 0
  for (const at of offsets) {
    if (end > 0 && compareRemovals(needed, end - removalWords, all, at) === 0) continue
    for (let word = 0; word < removalWords; word++) needed[end++] = all[at + word]!
  }
  return needed.subarray(0, end)
}

/** Copies the postings of `inputs` that no later one of `all` removes. */
export async function mergeRuns(
  inputs: readonly Run[],
  all: readonly Run[],
  writer: Pick<RunWriter, 'add' | 'drain'>,
  signal: AbortSignal | undefined,
): Promise<void> {
  let readers = inputs.map((run) => new RunReader(run, all.slice(all.indexOf(run) + 1)))
  for (;;) {
    signal?.throwIfAborted()
    for (const reader of readers) if (reader.isDrained) await reader.fill()
    readers = readers.filter(({ isDrained }) => !isDrained)
    if (readers.length === 0) return
    if (copySome(readers, writer)) await writer.drain()
  }
}

/** Goes on until a reader is drained, or the writer is full. Returns true for the latter. */
function copySome(readers: readonly RunReader[], writer: Pick<RunWriter, 'add'>): boolean {
  for (;;) {
    let next = readers[0]!
    for (let number = 1; number < readers.length; number++) {
      const other = readers[number]!
      if (comparePostings(other.words, other.at, next.words, next.at) < 0) next = other
    }
    const isFull = !next.isRemoved() && writer.add(next.words, next.at)
    next.advance()
    if (isFull || next.isDrained) return isFull
  }
}

class RunReader {
  words: Uint32Array = new Uint32Array(0)
  at = 0
  readonly #run: Run
  readonly #removers: readonly Run[]
  #page = 0
  /** Where the postings of the current page end. */
  #end = 0

  constructor(run: Run, later: readonly Run[]) {
    this.#run = run
    this.#removers = later.filter(({ removals }) => concerns(removals, run))
  }

  get isDrained(): boolean {
    return this.at >= this.words.length
  }

  async fill(): Promise<void> {
    const count = Math.min(this.#run.pages - this.#page, pagesPerRead)
    if (count === 0) return
    this.words = await this.#run.readPages(this.#page, count)
    this.at = 0
    this.#end = this.#run.endOf(this.#page)
  }

  isRemoved(): boolean {
    for (const run of this.#removers)
      if (run.removes(this.words, this.at + field.blockId)) return true
    return false
  }

  advance(): void {
    this.at += postingWords
    if (this.at < this.#end) return
    this.at = Math.ceil(this.at / pageWords) * pageWords
    this.#end = this.at + this.#run.endOf(++this.#page)
  }
}

/** True if one of the sorted removals lies between the ids of a run. */
function concerns(removals: Uint32Array, { firstId, lastId }: Run): boolean {
  const count = removals.length / removalWords
  const first = firstNotBefore(count, (number) => idAt(removals, number * removalWords) < firstId)
  return first < count && idAt(removals, first * removalWords) <= lastId
}

function sizeOf(run: Run | undefined): number {
  return run === undefined ? 0 : run.facts.postings + run.facts.removals
}
