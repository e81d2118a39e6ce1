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
      if (lists.get(name)?.push(table) === undefined) lists.set(name, [table])
    }
    this.#lists = Array.from(lists.values(), (list) =>
      list.sort(
        (one, other) => one.smallest.compare(other.smallest) || one.largest.compare(other.largest),
      ),
    )
  }

  /** Both bounds are inclusive. */
  between(low: Uint8Array | undefined, high: Uint8Array | undefined): ListedTable[] {
    const found: ListedTable[] = []
    for (const list of this.#lists) {
      let at = 0
      for (let end = low === undefined ? 0 : list.length; at < end;) {
        const middle = (at + end) >>> 1
        if (compareKeys(list[middle]!.largest, low!) < 0) at = middle + 1
        else end = middle
      }
      for (; at < list.length; at++) {
        if (high !== undefined && compareKeys(list[at]!.smallest, high) > 0) break
        found.push(list[at]!)
      }
    }
    return found
  }
}
