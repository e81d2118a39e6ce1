// Packs the packages, and hands the files to npm.
import { join } from 'node:path'
import { npmPack } from '../support/npm-pack.mjs'
import { run } from '../support/run.mjs'
import { packages, pnpm } from '../build/set-up.mjs'
import { deadLinks } from './dead-links.mjs'

/** @typedef {{ name: string, version: string, filename: string, files: { path: string }[] }} Tarball */

/**
 * Packs the public packages of the workspace, and then the root, which is the package `goethe`.
 *
 * @param {string} folder
 * @returns {Promise<Tarball[]>}
 */
export async function packAll(folder) {
  const pack = ['pack', '--json', '--pack-destination', folder]
  const chosen = packages()
    .filter(({ manifest }) => manifest.private !== true)
    .map(({ manifest }) => `--filter=${manifest.name}`)
  // Only pnpm replaces `workspace:` in the dependencies with versions.
  const parts = JSON.parse(await run('npx', ['--yes', pnpm, '--recursive', ...chosen, ...pack]))
  const whole = await npmPack(['--pack-destination', folder])
  const dead = deadLinks(whole.files.map(({ path }) => path))
  if (dead.length > 0) throw new Error(`"files" in package.json lacks files: ${dead.join(', ')}`)
  return [...parts, { ...whole, filename: join(folder, whole.filename) }]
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
