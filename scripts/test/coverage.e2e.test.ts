import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { root, run } from '../support/run.ts'

test('npm run coverage tells the code that a test has run from the code that it has only loaded', async () => {
  await using folder = await tempFolder()
  const tested = 'packages/core/src/contract/api/interval'
  const args = [`${tested}.test.ts`, `--coverage.reportsDirectory=${folder.path}`]
  // The inner run must not inherit which files this run has selected.
  const env = {
    ...process.env,
    GOETHE_TEST_PARTS: undefined,
    GOETHE_TEST_QUICK: undefined,
    GOETHE_TEST_CI: undefined,
  }
  await run(process.execPath, ['scripts/test/coverage.ts', ...args], { env })

  const report = JSON.parse(readFileSync(join(folder.path, 'coverage-summary.json'), 'utf8'))
  const percentOf = (path: string) => report[join(root, path)].functions.pct
  expect(percentOf(`${tested}.ts`)).toBeGreaterThan(0)
  expect(percentOf('packages/core/src/level/log-lifecycle.ts')).toBe(0)
  const others = Object.keys(report).filter(
    (path) => !/^packages.\w+.src\b/.test(relative(root, path)),
  )
  expect(others).toEqual(['total'])
})
