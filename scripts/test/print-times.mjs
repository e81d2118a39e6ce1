import { seconds } from '../support/step.mjs'
import { partOf } from './test-parts.mjs'

/** @typedef {import('./run-tests.mjs').FileTime} FileTime */

/**
 * Prints the slowest files, and the time of each part. A short run prints nothing.
 *
 * @param {FileTime[]} times
 * @param {number} fileCount how many files to name
 */
export function printTimes(times, fileCount) {
  if (times.length <= fileCount) return
  /** @type {Map<string, number>} */
  const ofParts = new Map()
  for (const { path, timeMs } of times)
    ofParts.set(partOf(path), (ofParts.get(partOf(path)) ?? 0) + timeMs)
  printLongest(
    'The slowest files:',
    times.map(({ path, timeMs }) => [path, timeMs]),
    fileCount,
  )
  printLongest('The parts, as sums of files that run side by side:', [...ofParts], Infinity)
}

/**
 * @param {string} title
 * @param {[name: string, timeMs: number][]} rows
 * @param {number} count
 */
function printLongest(title, rows, count) {
  console.log(`\n${title}`)
  for (const [name, timeMs] of rows.toSorted((a, b) => b[1] - a[1]).slice(0, count))
    console.log(`  ${seconds(timeMs).padStart(8)}  ${name}`)
}
