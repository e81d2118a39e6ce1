import { existsSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { root, runTool } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'
import { members } from '../build/set-up.ts'

// Each checker computes the types that it needs for itself, so four need twice the CPU time of one.
const checkers = availableParallelism() > 4 ? '4' : '1'

/**
 * Runs tsc on the projects of the workspace, and throws with the errors of all of them.
 *
 * @param options.onlyRoot checks all that runs on Node.js, and so checks no source twice
 */
export async function checkTypes({ onlyRoot = false } = {}) {
  const projects = members()
    .map((folder) => join(folder, 'tsconfig.json'))
    .filter((path) => existsSync(path) && !isPartOfRoot(path))
  const errors: string[] = []
  for (const project of onlyRoot ? [join(root, 'tsconfig.json')] : projects) {
    // The compiler notes here what it has checked, and skips that next time.
    const record = join(
      cacheFolder,
      `${relative(root, project).replaceAll(/\W/g, '-')}.tsbuildinfo`,
    )
    const checked = runTool('typescript-7/bin/tsc', [
      '--project',
      project,
      '--checkers',
      checkers,
      '--incremental',
      '--tsBuildInfoFile',
      record,
    ])
    await checked.catch((error) => errors.push(error.message))
  }
  if (errors.length > 0) throw new Error(errors.join('\n'))
  return onlyRoot ? 'all that runs on Node.js' : `${projects.length} projects`
}

/**
 * Returns whether the project in the root checks the same files with the same types: those of a
 * package that needs Node.js, and the benchmarks. Their own projects are for
 * builds and for editors.
 */
function isPartOfRoot(path: string) {
  const isIncluded = /^(packages[/\\][^/\\]+|bundle|bench)$/
  const folder = relative(root, dirname(path))
  return isIncluded.test(folder) && readFileSync(path, 'utf8').includes('"types": ["node"]')
}
