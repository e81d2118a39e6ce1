// Follows the first lines of the README with a certain npm. They get the last commit, without uncommitted changes.
import { delimiter, join } from 'node:path'
import { readmeInstall, runReadme } from '../checks/readme.ts'
import { install } from '../smoke/project.ts'
import { root, run } from '../support/run.ts'
import { emptyProject } from './project.ts'

/** Installs the package from git, and runs the README's program. */
export async function checkNpmInstall(folder: string, version: string) {
  const env = await environmentWith(folder, version)
  const cwd = emptyProject(folder, `npm-${version}`)
  await run('npm', [...readmeInstall(), '--no-audit'], { cwd, env })
  // The README's next program needs this package.
  await run('npm', ['install', 'memory-level', '--no-audit'], { cwd, env })
  await runReadme(cwd)
  return (await run('npm', ['--version'], { cwd, env })).trim()
}

/** Has `npm start` of the newest npm install and build a fresh clone, and call the command. */
export async function checkNpmStart(folder: string) {
  const env = await environmentWith(folder, 'latest')
  const cwd = join(emptyProject(folder, 'npm-start'), 'clone')
  await run('git', ['clone', root, cwd])
  const printed = await run('npm', ['start', '--', '--help'], { cwd, env })
  if (!printed.includes('Usage: goethe serve')) throw new Error(`npm start prints: ${printed}`)
  return ''
}

/** Installs a version of npm, and resolves with the environment of a user who has it. */
async function environmentWith(folder: string, version: string) {
  const tool = emptyProject(folder, `npm-${version}-tool`)
  // The cache may have an old answer for `latest`.
  await install(tool, [`npm@${version}`, '--no-prefer-offline'])
  const paths = [join(tool, 'node_modules/.bin'), process.env['PATH']]
  return { ...process.env, PATH: paths.join(delimiter) }
}
