import { existsSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { members } from '../build/set-up.ts'
import { root, run, runTool } from '../support/run.ts'
import { vitestConfig } from './chosen-folder.ts'
import { testFilesIn } from './test-files.ts'

// The inner runs must not inherit which files this run has selected.
const env = {
  ...process.env,
  GOETHE_TEST_PARTS: undefined,
  GOETHE_TEST_QUICK: undefined,
  GOETHE_TEST_CI: undefined,
}

function manifestOf(folder: string): { scripts?: { test?: string }; bin?: Record<string, string> } {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
}

test('each package with tests has the script `test`, without which pnpm would report a success', () => {
  const tested = members().filter(
    (folder) => folder !== root && testFilesIn(relative(root, folder)).length > 0,
  )
  expect(tested).toContain(join(root, 'examples/shop'))
  for (const folder of tested) {
    const launcher = relative(folder, join(root, 'scripts/launch.mjs')).replaceAll('\\', '/')
    expect([folder, manifestOf(folder).scripts?.test]).toEqual([
      folder,
      `node ${launcher} test/main.ts`,
    ])
  }
})

test('pnpm can link each command before the first build', () => {
  const commands = members().flatMap((folder) =>
    Object.values(manifestOf(folder).bin ?? {}).map((path) => join(folder, path)),
  )
  expect(
    commands.filter((path) => !existsSync(path) || /\bdist\b/.test(relative(root, path))),
  ).toEqual([])
})

test('vitest in a package finds all tests of that package, and no others', async () => {
  const cwd = join(root, 'packages/cli')
  const listed: { file: string }[] = JSON.parse(
    await runTool('vitest/vitest.mjs', ['list', ...vitestConfig, '--filesOnly', '--json'], {
      cwd,
      env,
    }),
  )
  expect(new Set(listed.map(({ file }) => resolve(file)))).toEqual(
    new Set(testFilesIn('packages/cli').map((path) => join(root, path))),
  )
})

test('the script `test` runs the tests of its folder, and no other check', async () => {
  // This folder has the shortest tests.
  const cwd = join(root, 'build-settings')
  const output = await run(process.execPath, ['../scripts/launch.mjs', 'test/main.ts'], {
    cwd,
    env,
  })
  expect(output).toMatch(/^[1-9]\d? passed, 0 failed$/m)
  expect(output).not.toContain('Linting')
})
