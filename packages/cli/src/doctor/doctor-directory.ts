import { constants } from 'node:fs'
import { access, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { type EventLog, type EventLogApi, isGoetheError } from '@goethe/core'
import { type Finding, bad, good, warning } from '@goethe/core/internal/support'
import { formatCount, formatDuration, formatSize } from '@goethe/core/internal/text'
import { trimFindings } from './doctor-trims.js'
import { openLog } from '../opening/open-log.js'
import { Failure, messageOf } from '../output/failure.js'
import { openStore } from '../opening/directory-openers.js'

const freeBytesLow = 1_000_000_000
const freeBytesMin = 100_000_000
const clockAheadMsMax = 1000
/** How many events are read from each end of the log. */
const sampleEvents = 10_000

/** Checks a log in a directory, from the disk and the permissions to the events. */
export async function* examineDirectory(
  directory: string,
  signal: AbortSignal,
): AsyncGenerator<Finding> {
  const info = await stat(directory).catch(() => undefined)
  if (info === undefined) {
    yield bad(
      'directory',
      `The directory ${directory} does not exist.`,
      `Check the path. To create a new log: goethe append TOPIC PAYLOAD --data ${directory}`,
    )
    return
  }
  if (!info.isDirectory()) {
    yield bad('directory', `${directory} is a file.`, 'Pass the directory of a log.')
    return
  }
  yield* space(directory)
  const rights = await access(directory, constants.R_OK | constants.W_OK | constants.X_OK).then(
    () => true,
    () => false,
  )
  if (!rights) {
    yield bad(
      'directory',
      `This user has no read and write permission for ${directory}.`,
      'Run the command as the owner of the directory, or change the owner.',
    )
    return
  }
  if ((await stat(join(directory, 'CURRENT')).catch(() => undefined)) === undefined) {
    yield bad(
      'directory',
      `There is no log in ${directory}.`,
      'Check the path. The directory of a log contains a file CURRENT.',
    )
    return
  }
  yield good('directory', `${directory} exists, and this user can read and write it.`)
  yield* examineContent(directory, signal)
}

async function* space(directory: string): AsyncGenerator<Finding> {
  const { diskSpace } = await import('@goethe/server/store')
  const { freeBytes: free } = await diskSpace(directory)
  const message = `${formatSize(free)} are free on the disk.`
  const advice = 'Free disk space. goethe trim and goethe retention remove old events.'
  yield free < freeBytesMin
    ? bad('free space', message, advice)
    : free < freeBytesLow
      ? warning('free space', message, advice)
      : good('free space', message)
}

async function* examineContent(directory: string, signal: AbortSignal): AsyncGenerator<Finding> {
  const { isShared, otherUserError } = await import('@goethe/server/store')
  // As root, opening the directory would lock its user out. A shared one is reached through the process that has it
  // open.
  const refusal = otherUserError(directory, { evenIfEmpty: true })
  if (refusal !== undefined) {
    if (isShared(directory)) yield* examineSharedLog(directory, signal)
    else yield notOpened(refusal)
    return
  }
  let log: EventLog
  try {
    log = await openStore(directory, { create: false })
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_LOCKED') && isShared(directory)) {
      yield* examineSharedLog(directory, signal)
    } else yield notOpened(error)
    return
  }
  try {
    yield good('lock', 'No other process has the log open.')
    const { lastId, id, writable, features = [] } = log.status()
    yield good(
      'format',
      `This version can read the log; its id is ${id}. Features: ${features.join(', ') || 'none'}.`,
    )
    if (!writable) {
      yield bad(
        'restore',
        'A restore into this log is incomplete, so it rejects appends.',
        'Run goethe restore with the same backup again: it continues where it stopped.',
      )
    }
    yield clock(lastId)
    yield await sample(log, signal)
    yield* trimFindings(log)
  } finally {
    await log.close()
  }
}

async function* examineSharedLog(directory: string, signal: AbortSignal): AsyncGenerator<Finding> {
  let log: EventLogApi
  try {
    log = await openLog({ type: 'directory', directory }, { create: false })
  } catch (error) {
    yield notOpened(error)
    return
  }
  try {
    yield good('lock', 'Another process has the log open, and shares it.')
    const [last] = await log
      .read('*', { reverse: true, limit: 1, deadLetters: true })
      .toArray()
      .catch(() => [])
    if (last !== undefined) yield clock(last.id)
    yield await sample(log, signal)
    yield* trimFindings(log)
  } finally {
    await log.close()
  }
}

function notOpened(error: unknown): Finding {
  return isGoetheError(error, 'GOETHE_LOCKED')
    ? warning(
        'lock',
        `${messageOf(error)}.`,
        'If that process is a Goethe server, use --server goethe://host:port. Otherwise, wait until it exits.',
      )
    : bad('opening', `${messageOf(error)}.`, adviceToOpen(error))
}

function adviceToOpen(error: unknown): string {
  if (isGoetheError(error instanceof Failure ? error.cause : error, 'GOETHE_FORBIDDEN'))
    return 'Run goethe doctor as the owner of the log.'
  if (isGoetheError(error, 'GOETHE_FORMAT')) return 'Install a newer version of goethe.'
  if (isGoetheError(error, 'GOETHE_CORRUPT'))
    return 'Run goethe repair, or restore a backup with goethe restore.'
  return 'Copy the directory before you try anything else, then restore a backup.'
}

function clock(lastId: bigint): Finding {
  if (lastId === 0n) return good('clock', 'The log is empty.')
  const aheadMs = Number(lastId / 1_000_000n) - Date.now()
  if (aheadMs <= clockAheadMsMax) return good('clock', 'The last event is not ahead of the clock.')
  return warning(
    'clock',
    `The last event is ${formatDuration(aheadMs)} ahead of the clock of this machine.`,
    'Correct the clock. Until it catches up, new events keep their times, but get the next ids after the last event.',
  )
}

async function sample(log: EventLogApi, signal: AbortSignal): Promise<Finding> {
  // In a short log, both reads meet the same events.
  const read = new Set<bigint>()
  try {
    for (const reverse of [false, true]) {
      const reader = log.read('*', {
        reverse,
        limit: sampleEvents,
        deadLetters: true,
        skipTrimmed: true,
        signal,
      })
      for await (const { id } of reader) read.add(id)
    }
  } catch (error) {
    if (!isGoetheError(error) || error.code === 'GOETHE_ABORTED') throw error
    return bad(
      'events',
      `${messageOf(error)}.`,
      'To find all damage, run goethe verify. Then run goethe repair, or restore a backup.',
    )
  }
  return good(
    'events',
    `${formatCount(read.size)} of its first and last events have correct checksums; ` +
      'goethe verify checks all events.',
  )
}
