import { existsSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join, relative } from 'node:path'
import { root, runTool } from '../support/run.ts'
import { vitestConfig } from './chosen-folder.ts'
import { withTestFolder } from './test-folder.ts'

export interface TestCounts {
  passed: number
  failed: number
  skipped: number
}

export interface FileTime {
  path: string
  timeMs: number
}

interface TestResults extends TestCounts {
  /** The file and name of each failed test. */
  failures: string[]
  times: FileTime[]
  /** A reason for each test that cannot run. */
  leftOut: string[]
}

/** These print the progress, and the failed tests with their errors and their output. */
const quiet = [
  '--reporter=minimal',
  `--reporter=${join(root, 'scripts/test/progress-reporter.ts')}`,
]

/**
 * Runs vitest, and resolves with how many tests passed, failed and were skipped, and which failed.
 *
 * @param filters arguments for vitest that select tests
 * @param defaults environment variables for the tests, unless they are set
 */
export function runTests(
  filters: string[],
  defaults: Record<string, string> = {},
): Promise<TestResults> {
  return withTestFolder(async (folder, inFolder) => {
    const results = join(folder, 'results.json')
    const isChosen = filters.some((filter) => filter.startsWith('--reporter'))
    const reporters = [
      ...(isChosen ? [] : quiet),
      '--reporter=json',
      `--outputFile.json=${results}`,
    ]
    // Makes `node` in PATH the same version, for programs that tests start.
    const env = {
      ...defaults,
      ...process.env,
      ...inFolder,
      PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}`,
    }
    const ended = await runTool(
      'vitest/vitest.mjs',
      ['run', ...vitestConfig, ...reporters, ...filters],
      {
        cwd: process.cwd(),
        loud: true,
        env,
      },
    ).then(
      () => 'well',
      () => 'badly',
    )
    const counts = existsSync(results) ? countIn(JSON.parse(readFileSync(results, 'utf8'))) : none
    for (const reason of new Set(counts.leftOut)) {
      const { length } = counts.leftOut.filter((other) => other === reason)
      console.log(`Tests left out: ${length}, because ${reason}.`)
    }
    // If a file cannot be loaded, or an error occurs outside a test, vitest fails without a failed
    // test.
    return ended === 'badly' && counts.failed === 0
      ? { ...counts, failed: 1, failures: [...counts.failures, 'an error outside of any test'] }
      : counts
  })
}

export function describeCounts({ passed, failed, skipped }: TestCounts) {
  return `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`
}

const none: TestResults = { passed: 0, failed: 0, skipped: 0, failures: [], times: [], leftOut: [] }

/** @param results what vitest's JSON reporter wrote */
function countIn(results: any): TestResults {
  // A test that no install could make run gives its reason, and does not count as skipped.
  const leftOut = results.testResults
    .flatMap((file: any) => file.assertionResults)
    .flatMap((test: any) => test.meta?.leftOutBecause ?? [])
  return {
    failures: [
      ...results.testResults.flatMap(failuresIn),
      ...results.testResults.flatMap(unfinishedIn),
    ],
    times: results.testResults.map(timeOf),
    passed: results.numPassedTests,
    failed: results.numFailedTests,
    skipped: results.numPendingTests + results.numTodoTests - leftOut.length,
    leftOut,
  }
}

/** @param file what the reporter wrote of one file */
function failuresIn({ name, status, assertionResults }: any) {
  const path = relative(root, name)
  const failed = assertionResults.filter((test: any) => test.status === 'failed')
  if (failed.length === 0) return status === 'failed' ? [`${path}: could not be run`] : []
  return failed.map((test: any) => {
    const [line = ''] = String(test.failureMessages[0] ?? '').split('\n')
    // Vitest reports a timeout with the stack of a placeholder.
    const message = line.includes('STACK_TRACE_ERROR') ? 'it did not end in time' : line
    return `${path}: ${test.fullName}: ${message}`
  })
}

/**
 * If the process of a file dies, vitest does not count its remaining tests as failed.
 *
 * @param file what the reporter wrote of one file
 */
function unfinishedIn({ name, assertionResults }: any) {
  const { length } = assertionResults.filter((test: any) => test.status === 'pending')
  return length === 0 ? [] : [`${relative(root, name)}: ${length} of its tests did not finish`]
}

/** @param file what the reporter wrote of one file */
function timeOf({ name, startTime, endTime }: any) {
  return { path: relative(root, name), timeMs: endTime - startTime }
}
