/** Separates a store from a copy that shares its files through hard links, as far as an opening and appends change them. */
import { basename, join } from 'node:path'
import type { StoreState } from '../format/store-state.js'
import type { LevelFiles } from '../leveldb/check-files.js'
import { levelFilesIn } from '../leveldb/file-names.js'
import type { Segments } from '../segments/segments.js'
import { watermarkName } from '../segments/watermark.js'
import { syncDirectory } from '../system/files.js'
import { breakHardLink, removeUnfinishedCopies } from '../system/hard-links.js'

/**
 * Tables and the files of the event index never change, and `state` is replaced as a whole. The segments before the
 * checkpoint change only in an erasure, which separates them itself.
 */
export async function ownChangingFiles(
  location: string,
  segments: Segments,
  { flushed }: StoreState,
  listed: LevelFiles,
): Promise<void> {
  for (const folder of [location, segments.address()]) await removeUnfinishedCopies(folder)
  for (const segment of segments.all.filter(({ number }) => number >= flushed.segment))
    await segments.ownFileOf(segment)
  const { logs, tables } = await levelFilesIn(location)
  // LevelDB may write a new table into the file of one that a crash has interrupted.
  const finished = new Set(listed.tables.map(({ path }) => basename(path)))
  const changing = [...logs, ...tables]
    .map(({ name }) => name)
    .filter((name) => !finished.has(name))
  let hasCopied = false
  for (const name of [watermarkName, ...changing])
    if (await breakHardLink(join(location, name))) hasCopied = true
  if (hasCopied) await syncDirectory(location)
}
