/**
 * Checks every file of an open store against its checksums, while writes go on.
 *
 * A *segment* is an append-only file, and a *group* is one write in it. A segment `mayBeTorn` if an erasure of it was
 * interrupted. Its bad groups are then no damage. A problem in LevelDB's own files is fatal, and ends the check.
 */
import { stat } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { type FileProblem, damagedAt, describeKey, missing } from '../damage.js'
import { unlessMissing } from '../system/files.js'
import { type LocatedValue, usedAmong, usedIn, valuesIn } from './large-values.js'
import { verifyPinnedLevel } from '../leveldb/verify-pinned.js'
import { lostKeys } from './lost-keys.js'
import type { Segment } from '../segments/segment.js'
import type { StoreParts } from '../store-parts.js'
import { readState, stateName } from '../format/store-state.js'
import { damageOf } from '../segments/value-reader.js'
import { walkReadable } from '../segments/walk.js'

export async function* verifyFiles(
  parts: StoreParts,
  checkIndex: () => Promise<FileProblem | undefined>,
): AsyncGenerator<FileProblem, void, undefined> {
  const { directory, segments, writer } = parts
  let isFatal = false
  for await (const problem of verifyPinnedLevel(directory)) {
    isFatal = true
    yield problem
  }
  // Before its first write, a store has no other files.
  if (isFatal || segments.current === undefined) return
  yield* await stateProblems(parts)
  // Without its current segment, the store refuses to read the others.
  const { path } = segments.current
  if ((await sizeOf(parts, path)) === undefined && segments.current.path === path) {
    yield { file: path, message: missing(path), isFatal: false }
    return
  }
  await writer.afterWrites(() => undefined)
  let isWhole = true
  for (const segment of segments.all) {
    const messages = await segments.walkInTurn(segment, () => checkSegment(parts, segment))
    for (const message of messages ?? []) {
      isWhole = false
      yield { file: segment.path, message, isFatal: false }
    }
  }
  const lost = isWhole ? ((await lostKeys(parts)) ?? (await checkIndex())) : undefined
  if (lost !== undefined) yield lost
}

/** The path may lead elsewhere for a moment, so all reads go through the descriptor. */
function addressOf({ directory }: StoreParts, path: string): string {
  return directory.pathToInspect(relative(directory.path, path))
}

async function sizeOf(parts: StoreParts, path: string): Promise<number | undefined> {
  try {
    return (await unlessMissing(stat(addressOf(parts, path))))?.size
  } catch (error) {
    throw parts.directory.explain(error)
  }
}

async function stateProblems(parts: StoreParts): Promise<FileProblem[]> {
  const file = join(parts.segments.directory, stateName)
  const folder = addressOf(parts, parts.segments.directory)
  try {
    return (await readState(folder)) ? [] : [{ file, message: missing(file), isFatal: false }]
  } catch (error) {
    if (!isGoetheError(error)) throw parts.directory.explain(error)
    return [{ file, message: `${file} is damaged: its checksum does not match`, isFatal: false }]
  }
}

async function checkSegment(parts: StoreParts, segment: Segment): Promise<string[]> {
  const { path, end, mayBeTorn } = segment
  const size = await sizeOf(parts, path)
  if (size === undefined) return [missing(path)]
  const found = size < end ? [damagedAt(path, size, `it ends there, but had ${end} bytes`)] : []
  const checkValues = async (used: readonly LocatedValue[]): Promise<void> => {
    for (const [at, value] of (await parts.values.read(used)).entries()) {
      const reason = damageOf(value)
      if (reason !== undefined) found.push(`${reason}; its key is ${describeKey(used[at]!.key)}`)
    }
  }
  // A torn group no longer names its values.
  if (mayBeTorn) await checkValues(await usedIn(parts, segment))
  for await (const { groups, damaged, isUnreadable } of walkReadable(segment)) {
    if (!mayBeTorn) await checkValues(await usedAmong(parts, valuesIn(segment, groups)))
    if (damaged === undefined || (mayBeTorn && !isUnreadable)) continue
    segment.isDamaged = true
    const what = isUnreadable
      ? 'the disk cannot read all that follows'
      : 'a group does not match its checksum'
    found.push(damagedAt(path, damaged.offset, what))
  }
  return found
}
