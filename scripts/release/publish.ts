// Packs the package, and hands the file to npm.
import { join } from 'node:path'
import { npmPack } from '../support/npm-pack.ts'
import { run } from '../support/run.ts'
import { checkPackedLinks } from '../checks/dead-links.ts'
import { repack } from './repack.ts'
import type { ReleaseSettings } from './settings.ts'

interface Tarball {
  name: string
  version: string
  filename: string
  files: { path: string }[]
}

/** Packs the root, which is the package `goethe`, under its published name. */
export async function pack(
  folder: string,
  { name, repository: url }: ReleaseSettings,
): Promise<Tarball> {
  const repository = url ? { type: 'git', url } : undefined
  const { filename } = await npmPack(['--pack-destination', folder])
  const tarball = await repack(join(folder, filename), { name, repository })
  checkPackedLinks(tarball.files.map(({ path }) => path))
  return tarball
}

/**
 * Publishes a package unless the registry has its version, and says which of both happened.
 *
 * @param options for npm
 */
export async function publish({ name, version, filename }: Tarball, options: string[]) {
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
