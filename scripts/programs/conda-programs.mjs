// Installs programs that tests and benchmarks need. Debian has none of them, so they come
// from conda-forge, with micromamba. Also a command: node scripts/programs/conda-programs.mjs minio
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Skip, run } from '../support/run.mjs'
import { cacheFolder } from '../support/unless-done.mjs'

const kubernetes = 'kubernetes-server=1.34.3'
const packages = {
  minio: 'minio-server=2025.01.20',
  litestream: 'litestream=0.5.10',
  'postgres-14': 'postgresql=14',
  'postgres-18': 'postgresql=18',
  'kube-apiserver': kubernetes,
  'kube-controller-manager': kubernetes,
  python: 'grpcio-tools=1.78.1',
}

/** @typedef {keyof typeof packages} Program */

/** @param {Program} name */
const folderOf = (name) => join(cacheFolder, packages[name].replace('=', '-'))

/** @param {Program} name a number at its end is a version, which the name of the file lacks */
const pathOf = (name) => join(folderOf(name), 'bin', name.replace(/-\d+$/, ''))

/**
 * Returns the path of a program, or undefined if it was not installed.
 *
 * @param {Program} name
 */
export function condaProgram(name) {
  const folder = folderOf(name)
  return existsSync(join(folder, 'complete')) ? pathOf(name) : undefined
}

/**
 * Installs a program unless it is there, and resolves with its path. Throws a Skip with the reason if
 * that is impossible.
 *
 * @param {Program} name
 */
export async function installCondaProgram(name) {
  const folder = folderOf(name)
  if (condaProgram(name) === undefined) {
    rmSync(folder, { recursive: true, force: true })
    const source = ['--override-channels', '--channel', 'conda-forge', packages[name]]
    await run('micromamba', ['create', '--yes', '--prefix', folder, ...source]).catch((error) => {
      const lastLine = String(error).trimEnd().split('\n').at(-1)
      throw new Skip(`needs micromamba to install ${packages[name]}: ${lastLine}`, { cause: error })
    })
    writeFileSync(join(folder, 'complete'), '')
  }
  return pathOf(name)
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const name = process.argv[2] ?? ''
  if (!Object.hasOwn(packages, name)) throw new Error(`Name ${Object.keys(packages).join(' or ')}`)
  console.log(await installCondaProgram(/** @type {Program} */ (name)))
}
