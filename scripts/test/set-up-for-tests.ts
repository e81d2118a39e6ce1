import { relative, sep } from 'node:path'
import { root, runTool } from '../support/run.ts'
import { buildPackages, setUp, setUpTools } from '../build/set-up.ts'
import { vitestConfig } from './chosen-folder.ts'

/**
 * Installs the dependencies. Builds the packages only if one of the selected tests needs them.
 *
 * @param filters arguments for vitest that select tests
 */
export async function setUpForTests(filters: string[]) {
  if (filters.length === 0) return setUp()
  const installed = await setUpTools()
  if (installed.result !== 'ok') return [installed]
  return (await filesOf(filters)).every(runsOnSources)
    ? [installed]
    : [installed, await buildPackages()]
}

/** Returns the test files that vitest would run. */
async function filesOf(filters: string[]) {
  const args = ['list', ...vitestConfig, '--filesOnly', ...filters, '--json']
  const list = await runTool('vitest/vitest.mjs', args, { cwd: process.cwd() })
  // With an option such as --help, vitest prints a text and runs no file.
  if (!list.trimStart().startsWith('[')) return []
  return JSON.parse(list).map(({ file }: { file: string }) => file)
}

/** Whether a test needs no build. Tests of processes need one, and so do most tests outside `packages`. */
export function runsOnSources(file: string) {
  const path = relative(root, file).replaceAll(sep, '/')
  // The model bundles the sources itself.
  if (path.startsWith('tests/model/')) return true
  const folders =
    /^(packages|build-settings|scripts\/(checks|support|test)|tests\/(mutants|released(?!\/manual)))\//
  return folders.test(path) && !path.endsWith('.e2e.test.ts')
}
