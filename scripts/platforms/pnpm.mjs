// Installs the packed package with pnpm 12, as the manual says.
import { join } from 'node:path'
import { runReadme } from '../checks/readme.mjs'
import { install, packedIn } from '../smoke/project.mjs'
import { run } from '../support/run.mjs'
import { emptyProject, recipe, writeFiles } from './project.mjs'

/** @param {string} folder */
export async function checkPnpm(folder) {
  const tool = emptyProject(folder, 'pnpm-tool')
  await install(tool, ['pnpm@12'])
  // The package links this program in an install script, which has not run.
  const pnpm = join(tool, `node_modules/@pnpm/exe.${process.platform}-${process.arch}/pnpm`)
  const cwd = emptyProject(folder, 'pnpm')
  writeFiles(cwd, { 'pnpm-workspace.yaml': recipe('docs/1-start/installing.md', 'allowBuilds') })
  await run(pnpm, ['add', packedIn(folder)], { cwd })
  await run(pnpm, ['install', '--frozen-lockfile'], { cwd })
  await runReadme(cwd)
  return (await run(pnpm, ['--version'], { cwd })).trim()
}
