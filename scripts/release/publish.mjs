// Packs the packages, and hands the files to npm.
import { join } from 'node:path'
import { npmPack } from '../support/npm-pack.mjs'
import { run } from '../support/run.mjs'
import { packages, pnpm } from '../build/set-up.mjs'
import { checkPackedLinks } from '../checks/dead-links.mjs'
import { repack } from './repack.mjs'

/** @typedef {{ name: string, version: string, filename: string, files: { path: string }[] }} Tarball */

/** Returns the names of the public packages of the workspace. The package `goethe` needs none of them. */
export function partNames() {
  return packages()
    .filter(({ manifest }) => manifest.private !== true)
    .map(({ manifest }) => manifest.name)
}

/**
 * Packs the root, which is the package `goethe`, and these packages of the workspace. The root comes first in the
 * result: npm may refuse a free name that resembles another one, and then nothing is published.
 *
 * @param {string} folder
 * @param {string[]} parts
 * @param {import('./settings.mjs').ReleaseSettings} settings
 * @returns {Promise<Tarball[]>}
 */
export async function packAll(folder, parts, { name, repository: url }) {
  const repository = url ? { type: 'git', url } : undefined
  const tarballs = []
  for (const part of await packParts(folder, parts)) {
    const directory = part.name.replace('@goethe', 'packages')
    tarballs.push(
      repository ? await repack(part.filename, { repository: { ...repository, directory } }) : part,
    )
  }
  const { filename } = await npmPack(['--pack-destination', folder])
  const whole = await repack(join(folder, filename), { name, repository })
  checkPackedLinks(whole.files.map(({ path }) => path))
  return [whole, ...tarballs]
}

/**
 * @param {string} folder
 * @param {string[]} names
 * @returns {Promise<Tarball[]>}
 */
async function packParts(folder, names) {
  if (names.length === 0) return []
  const chosen = names.map((name) => `--filter=${name}`)
  const pack = ['pack', '--json', '--pack-destination', folder]
  // Only pnpm replaces `workspace:` in the dependencies with versions.
  return JSON.parse(await run('npx', ['--yes', pnpm, '--recursive', ...chosen, ...pack]))
}

/**
 * Publishes a package unless the registry has its version, and says which of both happened.
 *
 * @param {Tarball} tarball
 * @param {string[]} options for npm
 */
export async function publish({ name, version, filename }, options) {
  const known = await run('npm', ['view', `${name}@${version}`, 'version', ...options]).catch(
    (error) => {
      if (!String(error).includes('E404')) throw error
      return ''
    },
  )
  if (known.trim() === version) return 'was published before'
  // npm 10 would make a prerelease `latest`. A tag in the options comes later, and wins.
  const tag = version.includes('-') ? ['--tag=next'] : []
  // npm may ask for a second factor.
  await run('npm', ['publish', filename, '--access=public', ...tag, ...options], { loud: true })
  return 'is published'
}
