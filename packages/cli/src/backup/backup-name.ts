/**
 * Names of backups in a directory. A name says of which log the backup is, which events it holds,
 * and which of several backups that end with the same event is the newest. So the directory itself
 * shows what to back up next, and what to restore in which order.
 */

import { readdir } from 'node:fs/promises'

/** The parts of a backup's name. */
export interface BackupName {
  /** The beginning of the id of the log. */
  log: string
  /** The backup holds the events after this id … */
  after: bigint
  /** … up to and including this one. */
  lastId: bigint
  /**
   * Numbers the backups that end with the same event, from 1. They may differ in the positions of
   * consumers, in their history, or in placeholders.
   */
  revision: number
  file: string
}

const idDigits = 20
const pattern = /^goethe-(\w{8})-(\d{20})-(\d{20})(?:-(\d{1,9}))?\.backup$/

/** Returns the file name for a backup. */
export function backupName(logId: string, after: bigint, lastId: bigint, revision = 1): string {
  const text = (id: bigint): string => String(id).padStart(idDigits, '0')
  const suffix = revision === 1 ? '' : `-${revision}`
  return `goethe-${logStart(logId)}-${text(after)}-${text(lastId)}${suffix}.backup`
}

/** Returns the part of a log's id that the names of its backups contain. */
export function logStart(logId: string): string {
  return logId.replaceAll(/\W/g, '').slice(0, 8).padEnd(8, '0')
}

/**
 * The backups in a directory, from the oldest to the newest. Rejects if joining their names to `directory` would lead
 * into another directory.
 */
export async function backupsIn(directory: string): Promise<BackupName[]> {
  const { absolutePath } = await import('@goethe/server/store')
  return backupsAmong(await readdir(absolutePath(directory)))
}

/**
 * Finds the backups among the files of a directory, and sorts them from the oldest to the newest.
 * Of several with the same records, the one with the most events comes last.
 */
export function backupsAmong(files: readonly string[]): BackupName[] {
  return files
    .flatMap((file) => {
      const [, log, after, lastId, revision = 1] = pattern.exec(file) ?? []
      if (log === undefined) return []
      return [
        { log, after: BigInt(after!), lastId: BigInt(lastId!), revision: Number(revision), file },
      ]
    })
    .sort((a, b) => {
      const older = compare(a.lastId, b.lastId) || a.revision - b.revision
      return older || compare(b.after, a.after)
    })
}

/**
 * Selects the fewest backups that restore the log as the newest one has it: a full backup, and then
 * backups that each continue where the one before ends. Returns undefined if a part is missing.
 */
export function backupChain(backups: readonly BackupName[]): BackupName[] | undefined {
  const newest = backups.at(-1)
  if (newest === undefined) return undefined
  const chain: BackupName[] = []
  let reached = 0n
  while (newest.after > reached) {
    const next = backups
      .filter(
        ({ log, after, lastId }) => log === newest.log && after <= reached && lastId > reached,
      )
      .reduce<BackupName | undefined>((best, backup) => {
        // The later backup wins if both end with the same event, because it may begin another history.
        return best === undefined || backup.lastId >= best.lastId ? backup : best
      }, undefined)
    if (next === undefined) return undefined
    chain.push(next)
    reached = next.lastId
  }
  return [...chain, newest]
}

function compare(a: bigint, b: bigint): number {
  return a < b ? -1 : a > b ? 1 : 0
}
