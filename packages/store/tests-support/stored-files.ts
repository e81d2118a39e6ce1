/** Looks at the files of a store, and damages them. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { copyRunning } from '../../core/tests-support/copy-running.js'
import { SegmentLevel } from '../src/index.js'

export const tiny = { largeBytes: 100, segmentBytes: 8 * 1024 }
export const synced: object = { sync: true }

export function segmentsIn(directory: string): string[] {
  const folder = join(directory, 'segments')
  const names = readdirSync(folder).filter((name) => name.endsWith('.segment'))
  return names.sort().map((name) => join(folder, name))
}

/** Flips a bit at an offset, or in the first occurrence of a text. */
export function flip(path: string, where: number | string): void {
  const bytes = readFileSync(path)
  bytes[typeof where === 'number' ? where : bytes.indexOf(where)]! ^= 1
  writeFileSync(path, bytes)
}

/** Leaves a store as a kill would after the work, which must start no checkpoint. */
export async function killedAfter(
  directory: string,
  work: (level: SegmentLevel) => Promise<unknown>,
): Promise<string> {
  await using level = new SegmentLevel(directory, { largeBytes: tiny.largeBytes })
  await work(level)
  await level.has('waits for LevelDB')
  copyRunning(directory, `${directory}-killed`)
  return `${directory}-killed`
}
