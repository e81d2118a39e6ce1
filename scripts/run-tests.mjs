import { existsSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, relative } from 'node:path'
import { runTool } from './run.mjs'

/** @typedef {{ passed: number, failed: number, skipped: number }} TestCounts */
/** @typedef {{ path: string, timeMs: number }} FileTime */
/** @typedef {TestCounts & { failures: string[], times: FileTime[] }} TestResults failures: the file and name of each failed test */

/**
 * Runs vitest, and resolves with how many tests passed, failed and were skipped, and which failed.
 *
 * @param {string[]} filters arguments for vitest that select tests
 * @param {string} [node] the Node.js program to use, if not the current one
 * @param {Record<string, string>} [defaults] environment variables for the tests, unless they are
 * set
 * @returns {Promise<TestResults>}
 */
export async function runTests(filters, node = process.execPath, defaults = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-tests-'))
  const memory = folderInMemory()
  const results = join(folder, 'results.json')
  try {
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${results}`]
    // Makes `node` in PATH the same version, for programs that tests start.
    const env = {
      ...(memory !== undefined && { TMPDIR: memory }),
      ...defaults,
      ...process.env,
      PATH: `${dirname(node)}${delimiter}${process.env.PATH}`,
    }
    const ended = await runTool('vitest/vitest.mjs', ['run', ...reporters, ...filters], {
      loud: true,
      node,
      env,
    }).then(
      () => 'well',
      () => 'badly',
    )
    const counts = existsSync(results) ? countIn(JSON.parse(readFileSync(results, 'utf8'))) : none
    // If a file cannot be loaded, or an error occurs outside a test, vitest fails without a failed
    // test.
    return ended === 'badly' && counts.failed === 0
      ? { ...counts, failed: 1, failures: [...counts.failures, 'an error outside of any test'] }
      : counts
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Returns a folder in memory for the files of tests, if there is one with plenty of room. It saves a
 * sixth of the time, most of it for fsync.
 */
export function folderInMemory() {
  const folder = '/dev/shm'
  if (!existsSync(folder)) return undefined
  const { bavail, bsize } = statfsSync(folder)
  return bavail * bsize >= 8 * 2 ** 30 ? folder : undefined
}

/** @param {TestCounts} counts */
export function describeCounts({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`
}

/** @type {TestResults} */
const none = { passed: 0, failed: 0, skipped: 0, failures: [], times: [] }

/**
 * @param {any} results what vitest's JSON reporter wrote
 * @returns {TestResults}
 */
function countIn(results) {
  return {
    failures: results.testResults.flatMap(failuresIn),
    times: results.testResults.map(timeOf),
    passed: results.numPassedTests,
    failed: results.numFailedTests,
    skipped: results.numPendingTests + results.numTodoTests,
  }
}

/** @param {any} file what the reporter wrote of one file */
function failuresIn({ name, status, assertionResults }) {
  const path = relative(process.cwd(), name)
  const failed = assertionResults.filter((/** @type {any} */ test) => test.status === 'failed')
  if (failed.length === 0) return status === 'failed' ? [`${path}: could not be run`] : []
  return failed.map((/** @type {any} */ test) => {
    const [line = ''] = String(test.failureMessages[0] ?? '').split('\n')
    return `${path}: ${test.fullName}: ${line}`
  })
}

/** @param {any} file what the reporter wrote of one file */
function timeOf({ name, startTime, endTime }) {
  return { path: relative(process.cwd(), name), timeMs: endTime - startTime }
}
