import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))

/**
 * Returns the manifests of a package and of all packages that its installation includes, by their
 * folders.
 */
function installedWith(folder: string, found = new Map<string, any>()): Map<string, any> {
  const real = realpathSync(folder)
  if (found.has(real)) return found
  const manifest = JSON.parse(readFileSync(join(real, 'package.json'), 'utf8'))
  found.set(real, manifest)
  for (const name of Object.keys(manifest.dependencies ?? {})) {
    let from = real
    while (!existsSync(join(from, 'node_modules', name)) && from !== dirname(from)) {
      from = dirname(from)
    }
    installedWith(join(from, 'node_modules', name), found)
  }
  return found
}

// If `engines` of a package exclude the installed Node.js, npm only warns, but Yarn 1 refuses to
// install it.
test('everything that the command line installs accepts Node 26.15', () => {
  const manifests = [...installedWith(join(root, 'packages/cli')).values()]
  expect(manifests.length).toBeGreaterThan(50)
  const newer = manifests.filter(({ engines }) => {
    const [, major, minor = 0] = /^>=\s*(\d+)(?:\.(\d+))?/.exec(engines?.node ?? '') ?? []
    return Number(major) > 26 || (Number(major) === 26 && Number(minor) > 15)
  })
  expect(newer.map(({ name, version }) => `${name}@${version}`)).toEqual([])
})
