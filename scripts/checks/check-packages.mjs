// Users get the tarballs, not this folder. So this packs the packages, checks the tarballs,
// installs them into a project outside the workspace, and type-checks and runs that project.
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root, run, runTool } from '../support/run.mjs'
import { packages, pnpm } from '../build/set-up.mjs'

/** Throws with the reason if a package is faulty. */
export async function checkPackages() {
  // Outside the workspace, because its node_modules would provide dependencies that a package does
  // not declare.
  const folder = mkdtempSync(join(tmpdir(), 'goethe-packages-'))
  try {
    const published = packages().filter(({ manifest }) => manifest.private !== true)
    const names = published.map(({ manifest }) => manifest.name)
    const tarballs = await pack(names, folder)
    for (const { manifest } of published) {
      const tarball = /** @type {string} */ (tarballs.get(manifest.name))
      await runTool('publint/src/cli.js', ['run', tarball, '--strict'])
      // A package that only has a command exports nothing.
      if (manifest.exports !== undefined) await checkDeclarations(tarball)
    }
    await checkConsumer(join(folder, 'consumer'), [...tarballs.values()])
    return names.join(', ')
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Packs packages, and resolves with the path of each tarball by the name of its package.
 *
 * @param {string[]} names
 * @param {string} destination
 */
async function pack(names, destination) {
  const chosen = names.map((name) => `--filter=${name}`)
  const args = ['--yes', pnpm, '--recursive', ...chosen, 'pack', '--json']
  /** @type {{ name: string, filename: string }[]} */
  const packed = JSON.parse(await run('npx', [...args, '--pack-destination', destination]))
  const tarballs = new Map(packed.map(({ name, filename }) => [name, filename]))
  const missing = names.find((name) => !tarballs.has(name))
  if (missing !== undefined) throw new Error(`pnpm has not packed ${missing}`)
  return tarballs
}

/**
 * Throws if a module of a user would get wrong types. The command needs over a second to load its
 * compiler, so it runs only to describe what its library has found.
 *
 * @param {string} tarball
 */
async function checkDeclarations(tarball) {
  // This module loads before the tools are installed.
  const { checkPackage, createPackageFromTarballData } = await import('@arethetypeswrong/core')
  const bytes = new Uint8Array(readFileSync(tarball))
  const result = await checkPackage(createPackageFromTarballData(bytes))
  if (result.types === false) throw new Error(`${tarball} has no types`)
  const onlyForCommonJs = result.problems.every(
    (problem) =>
      'resolutionKind' in problem && ['node10', 'node16-cjs'].includes(problem.resolutionKind),
  )
  if (onlyForCommonJs) return
  await runTool('@arethetypeswrong/cli/dist/index.js', [tarball, '--profile', 'esm-only'])
}

/**
 * @param {string} folder
 * @param {string[]} tarballs
 */
async function checkConsumer(folder, tarballs) {
  cpSync(join(root, 'tests/consumer'), folder, { recursive: true })
  const install = ['install', '--no-package-lock', '--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', [...install, ...tarballs], { cwd: folder })
  const configs = readdirSync(folder).filter((name) => /^tsconfig\..*\.json$/.test(name))
  for (const config of configs) await runTool('typescript/bin/tsc', ['-p', config], { cwd: folder })
  await run(process.execPath, [join(folder, 'out/consumer.js')], { cwd: folder })
}
