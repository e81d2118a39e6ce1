// Installs programs that tests and benchmarks need. Debian has none of them, so they come
// from conda-forge, with micromamba. Also a command: node scripts/programs/conda-programs.ts minio
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Skip, run } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'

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

type Program = keyof typeof packages

const folderOf = (name: Program) => join(cacheFolder, packages[name].replace('=', '-'))

/** @param name a number at its end is a version, which the name of the file lacks */
const pathOf = (name: Program) => join(folderOf(name), 'bin', name.replace(/-\d+$/, ''))

/** Returns the path of a program, or undefined if it was not installed. */
export function condaProgram(name: Program) {
  const folder = folderOf(name)
  return existsSync(join(folder, 'complete')) ? pathOf(name) : undefined
}

/**
 * Installs a program unless it is there, and resolves with its path. Throws a Skip with the reason if
 * that is impossible.
 */
export async function installCondaProgram(name: Program) {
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
  console.log(await installCondaProgram(name as Program))
}
