// Installs the packed package with pnpm 12, as the manual says.
import { join } from 'node:path'
import { runReadme } from '../checks/readme.ts'
import { install, packedIn } from '../smoke/project.ts'
import { run } from '../support/run.ts'
import { emptyProject, recipe, writeFiles } from './project.ts'

export async function checkPnpm(folder: string) {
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
