/**
 * Determines what a directory contains before the server opens or creates a log there. So the
 * server never writes among foreign files, and never opens the log of a single server as a cluster
 * member or the other way round.
 */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { GoetheError } from '@goethe/core'
import { absolutePath } from './absolute-path.js'
import { readState } from '../format/store-state.js'

export type DirectoryContent =
  /** Nothing, or files of an earlier start that ended before the log existed. */
  | { type: 'empty' }
  | { type: 'log' }
  /** Files of a log without the file CURRENT, which LevelDB needs to find all others. */
  | { type: 'damaged-log' }
  | { type: 'member' }
  /** Contains this foreign file or folder. */
  | { type: 'other'; name: string }

export async function contentOf(directory: string): Promise<DirectoryContent> {
  // Throws for a path that can mean two directories.
  absolutePath(directory)
  const names = await namesIn(directory)
  if (names.includes('CURRENT')) return { type: 'log' }
  if (names.includes('journal') && names.includes('store')) return { type: 'member' }
  const other = names.find((name) => !isOfLog(name))
  if (other !== undefined) return { type: 'other', name: other }
  return names.some(followsCurrent) ? { type: 'damaged-log' } : { type: 'empty' }
}

/** True if a database with segments has written to the directory. */
export async function hasSegments(directory: string): Promise<boolean> {
  if ((await namesIn(directory)).includes('goethe.durable')) return true
  return (await namesIn(join(directory, 'segments'))).length > 0
}

/** True if the log in the directory was copied to or from a bucket, and can continue there. */
export async function hasBucket(directory: string): Promise<boolean> {
  // `hold` is the stored name of the upload position, up to which the bucket has the directory's writes.
  return (await readState(join(directory, 'segments')))?.hold !== undefined
}

/** True if the directory has a log that can be written without its bucket. */
export async function takesWritesOffline(directory: string): Promise<boolean> {
  const state = await readState(join(directory, 'segments'))
  // With `mayLag`, the bucket may have a write that the store lacks. With `isIncomplete`, a restore is unfinished.
  return state !== undefined && !state.hold?.mayLag && !state.hold?.isIncomplete
}

/** A directory that cannot be listed does not count as empty. */
async function namesIn(directory: string): Promise<string[]> {
  try {
    return (await readdir(directory)).filter((name) => !isAnybodys(name))
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return []
    throw new GoetheError(
      'GOETHE_INVALID_STORE',
      `The directory ${directory} cannot be read: ${message}; check the path and its permissions`,
      { cause },
    )
  }
}

/**
 * Rejects with GOETHE_INVALID_STORE if a single server must not open or create a log in the
 * directory.
 */
export async function checkLogDirectory(directory: string): Promise<void> {
  await checkNotUnfinished(directory)
  const content = await contentOf(directory)
  if (content.type === 'member') {
    throw invalid(
      `The directory ${directory} belongs to a cluster member, and opening it as a single log would ` +
        'damage the member: start the member, or use another directory',
    )
  }
  if (content.type === 'other') throw foreign(directory, content.name, 'no log')
}

/** The folder in which a repair works, within the directory of the new log. */
export const unfinishedRepair = 'unfinished-repair'

/** Rejects with GOETHE_INVALID_STORE if a repair is writing to the directory, or was killed there. */
export async function checkNotUnfinished(directory: string): Promise<void> {
  const names: string[] = await readdir(directory).catch(() => [])
  if (!names.includes(unfinishedRepair)) return
  throw invalid(
    `The directory ${directory} contains an unfinished repair. Unless that is still running, empty ` +
      'the directory and run `goethe repair` again',
  )
}

/** Rejects with GOETHE_INVALID_STORE if a cluster member must not use the directory. */
export async function checkMemberDirectory(directory: string): Promise<void> {
  const content = await contentOf(directory)
  if (content.type === 'log' || content.type === 'damaged-log') {
    throw invalid(
      `The directory ${directory} contains the log of a single server, which a cluster member cannot ` +
        'open. Start all members on empty directories, then copy the log with its consumers and ' +
        `settings: \`goethe backup log.backup --data ${directory}\`, and \`goethe restore log.backup ` +
        '--server goethe://LEADER:1337`',
    )
  }
  const isBegun = content.type === 'other' && memberNames.has(content.name)
  if (content.type === 'other' && !isBegun) throw foreign(directory, content.name, 'no member')
}

/**
 * Folders that a member creates one after the other, so a first start that was interrupted may
 * leave only some.
 */
const memberNames: ReadonlySet<string> = new Set([
  'journal',
  'store',
  'incoming',
  'outgoing',
  'healed',
  'damaged',
  'damaged.new',
])

/** True for the files of LevelDB, the folder of large values, and the store's own small files. */
function isOfLog(name: string): boolean {
  return (
    followsCurrent(name) ||
    /^goethe\.(shared|[0-9a-f]+\.(sock|proof))$/.test(name) ||
    /^(LOCK|LOG|LOG\.old|lost|goethe\.(lock|pid)|MANIFEST-000001|\d+\.dbtmp)$/.test(name)
  )
}

/** True for the files that a new log creates after CURRENT. They show that there was a log. */
function followsCurrent(name: string): boolean {
  return /^(segments|goethe\.(durable|upgrade)(\.new)?|MANIFEST-(?!000001$)\d+|\d+\.(log|ldb|sst))$/.test(
    name,
  )
}

/**
 * True for files that the operating system keeps in any directory, especially at the root of a
 * volume.
 */
export function isAnybodys(name: string): boolean {
  const ofWindows = /^(desktop\.ini|thumbs\.db|system volume information|\$recycle\.bin)$/i
  return name.startsWith('.') || name === 'lost+found' || ofWindows.test(name)
}

function foreign(directory: string, name: string, what: string): GoetheError {
  return invalid(
    `The directory ${directory} contains other files, such as ${name}, and ${what}: use an empty ` +
      'or new directory',
  )
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}
