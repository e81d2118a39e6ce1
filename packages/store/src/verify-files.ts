/** Checks every file of an open store against its checksums, while writes go on. */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { type FileProblem, damagedAt, describeKey, missing } from './damage.js'
import { unlessMissing } from './files.js'
import { type PlacedValue, usedAmong, usedIn, valuesIn } from './large-values.js'
import { verifyLevelFiles } from './leveldb/check-files.js'
import { lostKeys } from './lost-keys.js'
import type { Segment } from './segment.js'
import type { StoreParts } from './store-parts.js'
import { readState, stateName } from './store-state.js'
import { damageOf } from './value-reader.js'
import { walkReadable } from './walk.js'

export async function* verifyFiles(
  parts: StoreParts,
): AsyncGenerator<FileProblem, void, undefined> {
  const { directory, segments, writer } = parts
  let isFatal = false
  for await (const problem of verifyLevelFiles(directory.path)) {
    isFatal = true
    yield problem
  }
  // Before its first write, a store has no other files.
  if (isFatal || segments.current === undefined) return
  yield* await stateProblems(segments.directory)
  // Without its current segment, the store refuses to read the others.
  const { path } = segments.current
  if ((await unlessMissing(stat(path))) === undefined && segments.current.path === path) {
    yield { file: path, message: missing(path), isFatal: false }
    return
  }
  await writer.afterWrites(() => undefined)
  let isWhole = true
  for (const segment of segments.all) {
    const messages = await segments.holding(segment, () => checkSegment(parts, segment))
    for (const message of messages ?? []) {
      isWhole = false
      yield { file: segment.path, message, isFatal: false }
    }
  }
  const lost = isWhole ? await lostKeys(parts) : undefined
  if (lost !== undefined) yield lost
}

async function stateProblems(directory: string): Promise<FileProblem[]> {
  const file = join(directory, stateName)
  try {
    return (await readState(directory)) ? [] : [{ file, message: missing(file), isFatal: false }]
  } catch (error) {
    if (!isGoetheError(error)) throw error
    return [{ file, message: `${file} is damaged: its checksum does not match`, isFatal: false }]
  }
}

async function checkSegment(parts: StoreParts, segment: Segment): Promise<string[]> {
  const { path, end, mayBeTorn } = segment
  const size = (await unlessMissing(stat(path)))?.size
  if (size === undefined) return [missing(path)]
  const found = size < end ? [damagedAt(path, size, `it ends there, but had ${end} bytes`)] : []
  const checkValues = async (used: readonly PlacedValue[]): Promise<void> => {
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
