import { expect, it, vi } from 'vitest'
import type { TestCase } from 'vitest/node'
import ProgressReporter from './progress-reporter.ts'

function testWith(state: string, errors?: Error[]): TestCase {
  const module = { relativeModuleId: 'trim.test.ts' }
  return { module, fullName: 'a trim > counts', result: () => ({ state, errors }) } as TestCase
}

it('prints a failure before the run ends, and nothing for other tests', () => {
  using log = vi.spyOn(console, 'log').mockReturnValue()
  const reporter = new ProgressReporter()
  reporter.onTestCaseResult(testWith('passed'))
  reporter.onTestCaseResult(testWith('skipped'))
  reporter.onTestCaseResult(testWith('failed', [new Error('expected 1 to be 2')]))
  expect(log.mock.calls).toEqual([
    ['  Failed: trim.test.ts: a trim > counts'],
    ['    expected 1 to be 2'],
  ])
})
