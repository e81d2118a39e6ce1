/** Finds the tables that may have some keys. */
import { compareKeys } from '../keys.js'
import type { ListedTable } from './manifest.js'

export class TableLevels {
  /** The tables of each list ascend. Those of level 0 overlap, so each has a list of its own. */
  readonly #lists: readonly (readonly ListedTable[])[]

  constructor(tables: Iterable<ListedTable>) {
    const lists = new Map<number, ListedTable[]>()
    for (const table of tables) {
      const name = table.level === 0 ? -table.number : table.level
      lists.getOrInsert(name, []).push(table)
    }
    this.#lists = Array.from(lists.values(), (list) =>
      list.sort(
        (one, other) => one.smallest.compare(other.smallest) || one.largest.compare(other.largest),
      ),
    )
  }

  /** The tables that may have a key. */
  withKey(key: Uint8Array): ListedTable[] {
    const found: ListedTable[] = []
    for (const list of this.#lists) {
      for (let at = firstFrom(list, key); at < list.length; at++) {
        if (compareKeys(list[at]!.smallest, key) > 0) break
        found.push(list[at]!)
      }
    }
    return found
  }

  /** The tables that a scan between two keys reads. In each list, it also looks at the next entry beyond them. */
  forScan(
    low: Uint8Array | undefined,
    high: Uint8Array | undefined,
    reverse: boolean,
  ): ListedTable[] {
    const found: ListedTable[] = []
    for (const list of this.#lists) {
      let at = low === undefined ? 0 : firstFrom(list, low)
      if (reverse && at > 0 && compareKeys(list[at]?.smallest ?? low!, low!) >= 0) at--
      for (; at < list.length; at++) {
        found.push(list[at]!)
        if (high !== undefined && compareKeys(list[at]!.largest, high) > 0) break
      }
    }
    return found
  }
}

/** The index of the first table that does not end before a key. */
function firstFrom(list: readonly ListedTable[], key: Uint8Array): number {
  let at = 0
  for (let end = list.length; at < end;) {
    const middle = (at + end) >>> 1
    if (compareKeys(list[middle]!.largest, key) < 0) at = middle + 1
    else end = middle
  }
  return at
}
