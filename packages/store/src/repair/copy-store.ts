/** The steps of a repair: read the files, choose a version of each key, rebuild each log, and verify it. */
import { EventLog, GoetheError } from '@goethe/core'
import { type Remains, rebuildLog } from '@goethe/core/repair'
import { ClassicLevel } from 'classic-level'
import type { Level } from '../write/level-writer.js'
import { logDatabase } from '../database/log-database.js'
import { type ByteDatabase, copyApplicationKeys, findLogs } from './application-keys.js'
import { findCoverage } from './coverage.js'
import { readLevelFiles } from './level-files.js'
import type { MemberRepair } from './member-repair.js'
import type { NewDirectory } from './new-directory.js'
import type { Original } from './original.js'
import { SegmentFiles } from './segment-files.js'
import { StoreRemains } from './store-remains.js'
import { Versions } from './versions.js'

/** Gets the number of handled entries. It may throw to end the repair. */
type OnStep = (entries: number) => void

const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

/** `member` is undefined for the directory of a single log. */
export async function copyStore(
  original: Original,
  to: NewDirectory,
  member: MemberRepair | undefined,
  onStep: OnStep,
): Promise<void> {
  const { report } = original
  const segments = await SegmentFiles.open(original)
  await withOpen(plainLevel(to.temporary('versions')), async (database) => {
    const remains = await readRemains(original, segments, new Versions(database, onStep), member)
    const logs = await findLogs(remains)
    // A program that opens its log with ClassicLevel must be able to open the new one.
    const create = (): ByteDatabase =>
      (segments.exist
        ? logDatabase(to.log, { prefix: logs[0] })
        : plainLevel(to.log)) as ByteDatabase
    await withOpen(create(), async (root) => {
      await copyApplicationKeys(remains, logs, { target: root, report, onWrite: onStep })
      for (const [number, prefix] of logs.entries()) {
        await withOpen(plainLevel(to.temporary(`order-${number}`)), (scratch) => {
          const target = sublevelOf(root, prefix)
          return rebuildLog(remains, { target, scratch, report, at: new Date(), onWrite: onStep })
        })
      }
    })
    for (const prefix of logs)
      await withOpen(create(), (root) => verify(sublevelOf(root, prefix), onStep))
  })
}

async function readRemains(
  original: Original,
  segments: SegmentFiles,
  versions: Versions,
  member: MemberRepair | undefined,
): Promise<Remains> {
  // A store with segments does not need LevelDB's write-ahead logs, so the last argument leaves them out.
  const losses = await readLevelFiles(original, versions, !segments.exist)
  await segments.read(versions)
  // The coverage tells for which writes LevelDB can be believed, and for which the segments.
  const coverage = await findCoverage(original, versions, losses, segments)
  const sources = { original, versions, segments, coverage }
  const whole = new StoreRemains(sources, '')
  if (member === undefined) return whole
  if ((await original.list('..')).includes('damaged')) {
    original.noteUnknown(
      '../damaged',
      'The member has set these files aside. They may have more events: repair this folder too',
    )
  }
  await member.applyJournal({
    report: original.report,
    read: async (key) => (await whole.get(key)).read(),
    write: (key, content) =>
      versions.change(key, content?.length ?? 0, (known) => {
        // Groups number the writes, so this version counts as later than all that the files have.
        known.segment = { content, group: Infinity, isErased: false }
      }),
  })
  await versions.flush()
  return new StoreRemains(sources, member.logPrefix)
}

async function verify(database: ByteDatabase, onStep: OnStep): Promise<void> {
  await withOpen(await EventLog.open(database, { readOnly: true }), async (log) => {
    for await (const step of log.verify()) {
      onStep(0)
      if (step.type !== 'problem') continue
      throw new GoetheError(
        'GOETHE_INTERNAL',
        `The repaired log failed verification: ${step.message}; keep the original, and report this bug`,
      )
    }
  })
}

function plainLevel(directory: string): Level {
  return new ClassicLevel(directory, views)
}

function sublevelOf(root: ByteDatabase, prefix: string): ByteDatabase {
  if (prefix === '') return root
  return root.sublevel(prefix.slice(1, -1).split('!!'), views) as unknown as ByteDatabase
}

async function withOpen<Resource extends { open?(): Promise<void>; close(): Promise<void> }>(
  resource: Resource,
  work: (resource: Resource) => Promise<void>,
): Promise<void> {
  try {
    await resource.open?.()
    await work(resource)
  } finally {
    await resource.close()
  }
}
