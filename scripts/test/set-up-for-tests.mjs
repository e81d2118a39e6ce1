import { relative, sep } from 'node:path'
import { root, runTool } from '../support/run.mjs'
import { buildPackages, setUp, setUpTools } from '../build/set-up.mjs'

/**
 * Installs the dependencies. Builds the packages only if one of the selected tests needs them:
 * tests of processes, and all tests outside `packages`. The other tests run on the sources.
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
  const list = await runTool('vitest/vitest.mjs', ['list', '--filesOnly', ...filters, '--json'])
  return JSON.parse(list).map((/** @type {{ file: string }} */ { file }) => file)
}

/** @param {string} file */
function runsOnSources(file) {
  const [folder] = relative(root, file).split(sep)
  return folder === 'packages' && !file.endsWith('.e2e.test.ts')
}
