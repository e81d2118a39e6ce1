// The project of a user who has installed the packed package.
import { copyFileSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { npmPack } from '../support/npm-pack.ts'
import { root, run } from '../support/run.ts'

const snippets = join(root, 'examples/snippets')

/**
 * Installs the packed package into an empty folder, with the snippets of the docs and the libraries
 * that they import. Resolves with the size of the package.
 */
export async function installPacked(project: string) {
  const size = await pack(project)
  const { dependencies } = JSON.parse(readFileSync(join(snippets, 'package.json'), 'utf8'))
  const libraries = Object.fromEntries(
    Object.entries<string>(dependencies).filter(([, version]) => !version.startsWith('workspace:')),
  )
  const manifest = { private: true, type: 'module', dependencies: libraries }
  writeFileSync(join(project, 'package.json'), JSON.stringify(manifest))
  await install(project, [packedIn(project)])
  for (const name of readdirSync(snippets).filter((file) => file.endsWith('.mjs'))) {
    copyFileSync(join(snippets, name), join(project, name))
  }
  return size
}

/** Packs the package into a folder, and resolves with its size. */
export async function pack(folder: string) {
  const packed = await npmPack(['--pack-destination', folder])
  renameSync(join(folder, packed.filename), packedIn(folder))
  return `${Math.round(packed.size / 1000)} kB`
}

/** Returns the path of the file that `pack` has written. */
export function packedIn(folder: string) {
  return join(folder, 'goethe.tgz')
}

export async function install(project: string, packages: string[]) {
  const options = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', ['install', ...options, ...packages], { cwd: project })
}

/** Returns the path of the installed command `goethe`, for Node.js to run. */
export function commandIn(project: string) {
  return join(project, 'node_modules/goethe/bundle/goethe.mjs')
}
