/**
 * Checks the files of LevelDB without LevelDB. That takes a damaged MANIFEST or log for a shorter one, and
 * then deletes the files that it does not know.
 */
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type FileProblem, damageError, damagedAt, missing } from '../damage.js'
import { readIfThere } from '../system/files.js'
import { checkTable } from './check-table.js'
import { type Compaction, compactedTables } from './compacted-tables.js'
import { type NumberedFile, levelFileName, levelFilesIn } from './file-names.js'
import { type ListedTable, type SplitKey, decodeManifest, manifestName } from './manifest.js'
import { recordsOf } from './records.js'
import { TableBuffer } from './table-buffer.js'

/** The files that count. */
export interface LevelFiles {
  readonly manifest: string
  /** The number of the oldest write-ahead log that the tables do not cover yet. */
  readonly firstLog: number
  readonly logs: readonly NumberedFile[]
  /** The newest first. */
  readonly tables: readonly (ListedTable & { readonly path: string })[]
  /** True if a table is newer than `firstLog`, and the MANIFEST does not name it. */
  readonly hasUnlisted: boolean
  /** The keys whose versions a compaction has split between two tables; see `split-keys.ts`. */
  readonly splits: readonly SplitKey[]
}

/**
 * Checks a closed LevelDB, and corrects single flipped bits in its tables. Rejects with GOETHE_CORRUPT. A
 * directory without a database passes.
 */
export async function checkLevelFiles(directory: string): Promise<void> {
  const files = await listLevelFiles(directory)
  if (files === undefined) return
  if ('message' in files) throw damageError(files.message)
  for await (const { message } of logProblems(directory, files)) throw damageError(message)
  await checkTables(files)
}

/** Like `checkLevelFiles`, for the tables alone. */
export async function checkTables({ tables }: LevelFiles): Promise<void> {
  const buffer = new TableBuffer()
  for (const table of tables) {
    // With `true`, the check corrects single flipped bits in the file.
    const [message] = await checkTable(table.path, table, true, buffer)
    if (message !== undefined) throw damageError(message)
  }
}

export interface TableCheck {
  readonly signal?: AbortSignal
  /** Checks only the tables that this compaction may rewrite. */
  readonly compacted?: Compaction
  /** How long to wait before each table. That does not keep the process alive. */
  readonly pauseMs?: number
}

/** Yields the damage in the MANIFEST and the tables of a LevelDB that may be open. Changes nothing. */
export async function* verifyLevelFiles(
  directory: string,
  { signal, compacted, pauseMs }: TableCheck = {},
): AsyncGenerator<FileProblem, void, undefined> {
  const files = (await listLevelFiles(directory)) ?? fatal(join(directory, 'CURRENT'))
  if ('message' in files) return yield files
  const buffer = new TableBuffer()
  for (const table of compacted ? compactedTables(files.tables, compacted) : files.tables) {
    if (pauseMs !== undefined) await delay(pauseMs, undefined, { signal, ref: false })
    signal?.throwIfAborted()
    const messages = await checkTable(table.path, table, false, buffer)
    if (messages.length === 0) continue
    // A compaction may have replaced the table meanwhile.
    const now = await listLevelFiles(directory)
    if (now && 'tables' in now && !now.tables.some(({ number }) => number === table.number))
      continue
    for (const message of messages) yield fatal(table.path, message)
  }
}

/** Reads CURRENT and the MANIFEST. Resolves with undefined if the directory has no database. */
export async function listLevelFiles(
  directory: string,
): Promise<LevelFiles | FileProblem | undefined> {
  const found = await levelFilesIn(directory)
  const currentPath = join(directory, 'CURRENT')
  const current = await readIfThere(currentPath)
  if (current === undefined) {
    return found.logs.length + found.tables.length > 0 ? fatal(currentPath) : undefined
  }
  const name = manifestName(current)
  if (name === undefined)
    return fatal(currentPath, damagedAt(currentPath, 0, 'it names no MANIFEST'))
  const manifest = join(directory, name)
  const file = await readIfThere(manifest)
  if (file === undefined) return fatal(manifest)
  const { firstLog, tables, splits, damagedAt: offset } = decodeManifest(file)
  if (offset !== undefined) return badRecord(manifest, offset)
  if (firstLog === undefined)
    return fatal(manifest, damagedAt(manifest, file.length, 'it ends early'))
  const names = new Map(found.tables.map((table) => [table.number, table.name]))
  const pathOf = (number: number): string =>
    join(directory, names.get(number) ?? levelFileName(number, 'ldb'))
  return {
    manifest,
    firstLog,
    logs: found.logs.filter(({ number }) => number >= firstLog),
    tables: [...tables.values()]
      .map((table) => ({ ...table, path: pathOf(table.number) }))
      .sort((one, other) => other.number - one.number),
    splits,
    hasUnlisted: found.tables.some(({ number }) => number > firstLog && !tables.has(number)),
  }
}

async function* logProblems(
  directory: string,
  { manifest, firstLog, logs }: LevelFiles,
): AsyncGenerator<FileProblem, void, undefined> {
  // A new database has no log yet.
  if (firstLog > 0 && logs[0]?.number !== firstLog) {
    const path = join(directory, levelFileName(firstLog, 'log'))
    yield fatal(path, `${missing(path)}, or ${manifest} has lost its end`)
  }
  for (const { name } of logs) {
    const path = join(directory, name)
    for (const { type, offset } of recordsOf((await readIfThere(path)) ?? Buffer.alloc(0))) {
      if (type === 'damaged') yield badRecord(path, offset)
    }
  }
}

function badRecord(path: string, offset: number): FileProblem {
  return fatal(path, damagedAt(path, offset, 'a record does not match its checksum'))
}

function fatal(file: string, message = missing(file)): FileProblem {
  return { file, message, isFatal: true }
}
