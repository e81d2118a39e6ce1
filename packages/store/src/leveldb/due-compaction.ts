/** The sizes of its levels at which LevelDB compacts by itself. */
import type { ListedTable } from './manifest.js'

/** LevelDB compacts level 0 into level 1 when it has this many tables. */
export const levelZeroTablesMax = 4

/** Each deeper level may have ten times as many. */
const levelOneBytesMax = 10 * 1024 * 1024

export function isCompactionDue(tables: readonly Pick<ListedTable, 'level' | 'bytes'>[]): boolean {
  const sizes = new Map<number, number>()
  for (const { level, bytes } of tables)
    sizes.set(level, (sizes.get(level) ?? 0) + (level === 0 ? 1 : bytes))
  return [...sizes].some(
    ([level, size]) =>
      size >= (level === 0 ? levelZeroTablesMax : levelOneBytesMax * 10 ** (level - 1)),
  )
}
