/** The entries that LevelDB could not take, as on a full disk. Reads add them to what LevelDB has. */
import type { AbstractIteratorOptions } from 'abstract-level'
import { isWithin, textOfKey } from '../keys.js'
import type { Reads } from './checked-reads.js'
import type { LevelEntry } from './pending-entries.js'

type Bytes = Uint8Array
type Entry = [key: Bytes, value: Bytes]
type Options = AbstractIteratorOptions<Bytes, Bytes>

export class UnwrittenEntries {
  /** The last entry of each key. */
  readonly #entries: Map<string, LevelEntry>

  constructor(entries: readonly LevelEntry[]) {
    this.#entries = new Map(entries.map((entry) => [textOfKey(entry.key), entry]))
  }

  /** Corrects the values that LevelDB has returned for these keys. */
  correct(keys: readonly Bytes[], stored: readonly (Bytes | undefined)[]): (Bytes | undefined)[] {
    return keys.map((key, at) => {
      const entry = this.#entries.get(textOfKey(key))
      return entry === undefined ? stored[at] : entry.value && Buffer.from(entry.value)
    })
  }

  /** Merges these entries with those of LevelDB's iterator. The caller keeps to the limit of `options`. */
  merge(options: Options, open: (options: Options) => Reads): Reads {
    const own = [...this.#entries.values()].filter(({ key }) => isWithin(options, key))
    return new MergedReads(open({ ...options, keys: true, limit: -1 }), own, options)
  }
}

class MergedReads implements Reads {
  readonly #below: Reads
  readonly #own: readonly LevelEntry[]
  readonly #direction: 1 | -1
  #nextOwn = 0
  /** Entries of LevelDB that were not returned yet, the next one last. */
  #stored: Entry[] = []

  constructor(below: Reads, own: LevelEntry[], { reverse }: Options) {
    this.#below = below
    this.#direction = reverse === true ? -1 : 1
    this.#own = own.sort((one, other) => this.#compare(one.key, other.key))
  }

  async nextv(size: number): Promise<Entry[]> {
    const entries: Entry[] = []
    while (entries.length < size) {
      if (this.#stored.length === 0) this.#stored = (await this.#below.nextv(size)).reverse()
      const [stored, own] = [this.#stored.at(-1), this.#own[this.#nextOwn]]
      const order = stored && own && this.#compare(stored[0], own.key)
      if (own !== undefined && (order ?? 1) >= 0) {
        this.#nextOwn++
        if (order === 0) this.#stored.pop()
        if (own.value !== undefined) entries.push([Buffer.from(own.key), Buffer.from(own.value)])
      } else if (stored === undefined) break
      else entries.push(this.#stored.pop()!)
    }
    return entries
  }

  seek(target: Bytes): void {
    this.#below.seek(target)
    this.#stored = []
    this.#nextOwn = this.#own.filter(({ key }) => this.#compare(key, target) < 0).length
  }

  close(): Promise<void> {
    return this.#below.close()
  }

  #compare(one: Bytes, other: Bytes): number {
    return this.#direction * Buffer.compare(one, other)
  }
}
