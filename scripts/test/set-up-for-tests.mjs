import { relative, sep } from 'node:path'
import { root, runTool } from '../support/run.mjs'
import { buildPackages, setUp, setUpTools } from '../build/set-up.mjs'
import { vitestConfig } from './chosen-folder.mjs'

/**
 * Installs the dependencies. Builds the packages only if one of the selected tests needs them.
 *
 * @param {string[]} filters arguments for vitest that select tests
 */
export async function setUpForTests(filters) {
  if (filters.length === 0) return setUp()
  const installed = await setUpTools()
  if (installed.result !== 'ok') return [installed]
  return (await filesOf(filters)).every(runsOnSources)
    ? [installed]
    : [installed, await buildPackages()]
}

/**
 * Returns the test files that vitest would run.
 *
 * @param {string[]} filters
 */
async function filesOf(filters) {
  const args = ['list', ...vitestConfig, '--filesOnly', ...filters, '--json']
  const list = await runTool('vitest/vitest.mjs', args, { cwd: process.cwd() })
  // With an option such as --help, vitest prints a text and runs no file.
  if (!list.trimStart().startsWith('[')) return []
  return JSON.parse(list).map((/** @type {{ file: string }} */ { file }) => file)
}

/**
 * Whether a test needs no build. Tests of processes need one, and so do most tests outside `packages`.
 *
 * @param {string} file
 */
export function runsOnSources(file) {
  const path = relative(root, file).replaceAll(sep, '/')
  // The model bundles the sources itself.
  if (path.startsWith('tests/model/')) return true
  const folders =
    /^(packages|build-settings|scripts\/(checks|support|test)|tests\/(mutants|released(?!\/manual)))\//
  return folders.test(path) && !path.endsWith('.e2e.test.ts')
}
