/**
 * Checks that LevelDB, `state`, the watermark and the segments agree, and prepares them for an opening. It
 * changes no file before all checks have passed, except for a flipped bit that it corrects.
 *
 * The segments have the store's writes, as numbered *groups*. The file `state` has the *checkpoint* (`flushed`), before
 * which LevelDB's tables have all groups, and `isClean`, which is false from the first write until the store closes.
 * Its *proof* is the first log that LevelDB needed at the checkpoint; earlier versions stored none. The *watermark* is
 * a file among LevelDB's that has the last durable group, so that a lost end does not pass for a crash.
 */
import { truncate } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { isReadLater } from '@goethe/core/internal/level'
import { copiedDamage, damageError, missing } from '../damage.js'
import {
  type LevelFiles,
  checkLevelFiles,
  checkTables,
  listLevelFiles,
} from '../leveldb/check-files.js'
import { isCompactionDue } from '../leveldb/due-compaction.js'
import { textOfKey } from '../keys.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { markBytes } from '../format/pointer.js'
import { ownChangingFiles } from './own-files.js'
import { cutToEnd, findEnd } from './replay.js'
import { Segments } from '../segments/segments.js'
import {
  type Position,
  type StoreState,
  provenLog,
  readState,
  stateName,
  writeState,
} from '../format/store-state.js'
import { type Reached, readWatermark, watermarkName } from '../segments/watermark.js'
import { randomBytes } from '../system/builtins.js'

export interface Recovered {
  readonly state: StoreState
  readonly segments: Segments
  /** The position behind the last group. LevelDB must get those from the checkpoint to here again. */
  readonly end: Position
  /** True if some tables were not checked: the older ones of very many, or those that the log reads later. */
  readonly hasUnchecked: boolean
  readonly tables: LevelFiles['tables']
  /** The keys whose versions a compaction has split between two tables. LevelDB forgets these when it opens. */
  readonly splits: LevelFiles['splits']
}

/** Rejects with GOETHE_CORRUPT and GOETHE_FORMAT. */
export async function recover(
  directory: PinnedDirectory,
  checkedTableBytes: number,
): Promise<Recovered> {
  const location = directory.pathOf()
  const found = await readState(join(location, 'segments'))
  const reached = await readWatermark(location)
  if (reached !== undefined) checkState(location, found, reached)
  // LevelDB has compacted a damaged table, so the damage now has a valid checksum.
  if (found?.copiedDamage) throw damageError(copiedDamage(location, found.copiedDamage))
  const state = found ?? newState()
  const segments = await Segments.open(directory, state, found === undefined)
  try {
    if (found === undefined) {
      await checkLevelFiles(location)
      const { tables = [], splits = [] } = ((await listLevelFiles(location)) ??
        {}) as Partial<LevelFiles>
      return { state, segments, end: state.flushed, hasUnchecked: false, tables, splits }
    }
    const files = await levelFilesFor(location, state)
    const ending = await findEnd(segments, state.flushed, reached?.durable ?? 0)
    if (state.isClean && ending.position.group > state.flushed.group) throw outdated(location)
    const tables = state.mustCheck ? files.tables : urgentTables(files, checkedTableBytes)
    const hasUnchecked = tables.length < files.tables.length
    await checkTables({ ...files, tables })
    await ownChangingFiles(location, segments, state, files)
    await cutToEnd(segments, ending)
    if (!state.isClean) await emptyLogs(location, files, state)
    return {
      state: hasUnchecked ? await noteUnchecked(segments, state) : state,
      segments,
      end: ending.position,
      tables: files.tables,
      splits: files.splits.filter(({ offset }) => !isMended(state, files, offset)),
      hasUnchecked,
    }
  } catch (error) {
    await segments.close()
    throw error
  }
}

/** The newest tables. Those that the log reads later can wait, unless LevelDB will compact as soon as it opens. */
function urgentTables({ tables }: LevelFiles, bytesMax: number): LevelFiles['tables'] {
  const isDue = isCompactionDue(tables)
  let bytes = 0
  return tables.filter(
    (table) =>
      (isDue || !isReadLater(textOfKey(table.smallest), textOfKey(table.largest))) &&
      (bytes += table.bytes) <= bytesMax,
  )
}

/** A damaged table can end the process before its check. The next opening must then report it, and not end too. */
async function noteUnchecked(segments: Segments, state: StoreState): Promise<StoreState> {
  const noted: StoreState = { ...state, mustCheck: true }
  // A store on a full disk must still open.
  return writeState(segments.address(), noted).then(
    () => noted,
    () => state,
  )
}

function checkState(location: string, state: StoreState | undefined, reached: Reached): void {
  if (state === undefined) throw damageError(missing(join(location, 'segments', stateName)))
  if (!reached.mark.equals(state.mark)) {
    throw damageError(
      `${join(location, watermarkName)} and the segments beside it belong to different stores`,
    )
  }
  if (state.flushed.group < reached.checkpoint) throw outdated(location)
}

/** Lists the files of LevelDB, and checks that its tables have all writes before the checkpoint. */
async function levelFilesFor(location: string, state: StoreState): Promise<LevelFiles> {
  const files = await listLevelFiles(location)
  if (files === undefined) throw damageError(missing(join(location, 'CURRENT')))
  if ('message' in files) throw damageError(files.message)
  const { manifest, firstLog, logs, hasUnlisted } = files
  const proven = provenLog(state)
  const isBehind =
    proven === undefined ? hasUnlisted && logs[0]?.number !== firstLog : firstLog < proven
  if (isBehind)
    throw damageError(`${manifest} is damaged or outdated: it lacks tables that were durable`)
  return files
}

/**
 * Empties the logs of LevelDB after a crash: the segments have everything that is in them. They may also have
 * what the segments have lost, if the power failed. The files stay: if this opening fails, the next one would
 * take a missing log for a sign of an outdated MANIFEST.
 */
async function emptyLogs(location: string, { logs }: LevelFiles, state: StoreState): Promise<void> {
  // With two logs, LevelDB was writing a table, so both have only durable groups. If it failed, a checkpoint
  // without proof may be ahead of the tables.
  if (provenLog(state) === undefined && logs.length > 1) return
  for (const { name } of logs) await truncate(join(location, name))
}

/** A store that closes notes how far it has mended the split keys of its MANIFEST. */
function isMended(
  { isClean, mended }: StoreState,
  { manifest }: LevelFiles,
  offset: number,
): boolean {
  return isClean && mended?.manifest === basename(manifest) && offset <= mended.offset
}

function outdated(location: string): Error {
  return damageError(
    `${join(location, 'segments', stateName)} is older than the other files of its store`,
  )
}

function newState(): StoreState {
  const flushed = { segment: 1, offset: 0, group: 0 }
  return { mark: randomBytes(markBytes), flushed, isClean: true, mustErase: false, segments: [] }
}
