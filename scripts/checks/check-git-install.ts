// Checks that `npm install <git URL of this repository>` installs the command and the library. npm packs the
// clone and installs that file, so this checks the packed package too.
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { entries } from '../../bundle/entries.mjs'
import { root, run, runTool } from '../support/run.ts'
import { checkPackedLinks } from './dead-links.ts'
import { readmeInstall, runReadme } from './readme.ts'
import { writeWrappedLogs } from './wrapped-logs.ts'

/**
 * Throws with the reason if the install fails. It installs the last commit, without uncommitted
 * changes.
 */
export async function checkGitInstall() {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-git-install-'))
  try {
    cpSync(join(root, 'tests/git-install'), folder, { recursive: true })
    const options = ['--no-package-lock', '--no-audit', '--no-fund', '--prefer-offline']
    await run('npm', [...readmeInstall(), ...options, '@types/node@26'], { cwd: folder })
    const installed = join(folder, 'node_modules/goethe')
    const paths = readdirSync(installed, { recursive: true, encoding: 'utf8' })
    checkPackedLinks(paths.map((path) => path.replaceAll('\\', '/')))
    await checkNames(join(installed, 'bundle/dist'))
    writeWrappedLogs(folder)
    await runTool('typescript/bin/tsc', ['-p', 'tsconfig.nodenext.json'], { cwd: folder })
    await run(process.execPath, ['out/program.js'], { cwd: folder })
    await run(process.execPath, ['out/wrapped-all.js'], { cwd: folder })
    // Before TypeScript 6, `module: commonjs` implies this resolution, which ignores the `exports` of a package.
    const resolution = ['--moduleResolution', 'node10', '--ignoreDeprecations', '6.0']
    const commonJs = ['--module', 'commonjs', ...resolution, '--types', 'node', '--skipLibCheck']
    await runTool('typescript/bin/tsc', [...commonJs, '--outDir', 'out', 'required.cts'], {
      cwd: folder,
    })
    await run(process.execPath, ['out/required.cjs'], { cwd: folder })
    await runReadme(folder)
    const command = join(folder, 'node_modules/.bin/goethe')
    const topics = await run(command, ['topics', '--names', '--data', 'log'], { cwd: folder })
    if (topics.trim() !== 'counts\norders\nworkflows')
      throw new Error(`goethe topics --names says: ${topics}`)
    return ''
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** @param dist the folder with the declarations */
async function checkNames(dist: string) {
  // This module loads before the tools are installed.
  const { namelessTypes } = await import('./nameless-types.ts')
  const { internalClasses } = await import('./internal-classes.ts')
  const files = Object.keys(entries).map((name) => join(dist, `${name}.d.ts`))
  const internal = internalClasses(files)
  if (internal.length > 0)
    throw new Error(
      `The declarations have internal classes, so mark their uses @internal: ${internal.join(', ')}`,
    )
  const nameless = namelessTypes(files)
  if (nameless.length > 0)
    throw new Error(`Programs cannot name these types, so export them:\n${nameless.join('\n')}`)
}
