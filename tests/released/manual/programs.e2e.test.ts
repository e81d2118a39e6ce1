// The promise to programs: the examples and snippets of the last release still run with today's built package.
// If users gain by a break, add its step to ../upgrade-steps.ts.
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { assertSnippetRuns, needsPostgres } from '../../../examples/snippets/run-snippet.js'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { runTool } from '../../../scripts/support/run.ts'
import { useLastManual } from './last-manual.js'
import { releasedPaths } from './released-files.js'

describe.skipIf(!hasLastRelease())('the programs of the last release', () => {
  const manual = useLastManual()

  test("its examples' own unit tests pass", async () => {
    const files = manual.programs(/^examples\/.*(?<!\.int|\.e2e)\.test\.ts$/)
    expect(files).toContain('examples/ledger/ledger.test.ts')
    const options = ['--no-isolate', '--maxWorkers=1', '--testTimeout=180000', '--no-cache']
    const ran = runTool('vitest/vitest.mjs', ['run', ...files, ...options], { cwd: manual.folder })
    await expect(ran).resolves.toContain(`${files.length} passed`)
  })

  for (const path of hasLastRelease() ? releasedPaths(/^examples\/snippets\/[^/]+\.mjs$/) : []) {
    test.skipIf(needsPostgres(path) && !hasPostgres)(
      `${basename(path)} prints what its comments say`,
      () => assertSnippetRuns(join(manual.folder, path)),
    )
  }
})
