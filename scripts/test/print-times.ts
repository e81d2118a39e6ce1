import { seconds } from '../support/step.ts'
import { partOf } from './test-parts.ts'
import type { FileTime } from './run-tests.ts'

/**
 * Prints the slowest files, and the time of each part. A short run prints nothing.
 *
 * @param fileCount how many files to name
 */
export function printTimes(times: FileTime[], fileCount: number) {
  if (times.length <= fileCount) return
  const ofParts = new Map<string, number>()
  for (const { path, timeMs } of times)
    ofParts.set(partOf(path), (ofParts.get(partOf(path)) ?? 0) + timeMs)
  printLongest(
    'The slowest files:',
    times.map(({ path, timeMs }) => [path, timeMs]),
    fileCount,
  )
  printLongest('The parts, as sums of files that run side by side:', [...ofParts], Infinity)
}

function printLongest(title: string, rows: [name: string, timeMs: number][], count: number) {
  console.log(`\n${title}`)
  for (const [name, timeMs] of rows.toSorted((a, b) => b[1] - a[1]).slice(0, count))
    console.log(`  ${seconds(timeMs).padStart(8)}  ${name}`)
}
