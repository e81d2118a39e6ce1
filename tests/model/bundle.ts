// Bundles the model with the sources of the packages.
import { existsSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { Plugin } from 'esbuild'
import { root } from '../../scripts/support/run.ts'
import { bundleSources } from '../bundle-sources.ts'

/**
 * Returns the path of the program.
 *
 * @param checkout an installed clone whose packages take the place of these
 */
export function bundleModel(checkout?: string) {
  return bundleSources('model', checkout ? [packagesOf(resolve(checkout))] : [], checkout)
}

function packagesOf(checkout: string): Plugin {
  return {
    name: 'packages-of-checkout',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^(\.\.\/)+packages\// }, ({ path, resolveDir }) => {
        // The simulated disk is a part of the model, and that of an earlier version can do less.
        if (path.endsWith('/forgetful-disk.js')) return undefined
        if (
          path.includes('/packages/postgres/') &&
          !existsSync(join(checkout, 'packages/postgres'))
        )
          return { path, namespace: 'lacking' }
        const other = join(checkout, relative(root, join(resolveDir, path))).replace(/js$/, 'ts')
        // Earlier versions of core lack these two folders, and some have their tuning among the limits.
        const flat = other.replace(/(?<=core[/\\]src[/\\])(contract|level)[/\\]/, '')
        const found = [other, flat, flat.replace(/tuning\.ts$/, 'limits.ts')].find(existsSync)
        return found === undefined ? undefined : { path: found }
      })
      // The ways that need a package which the clone lacks cannot run on it.
      onResolve({ filter: /^@goethe\/[\w-]+$/ }, ({ path }) => {
        const name = path.slice('@goethe/'.length)
        if (existsSync(join(checkout, 'packages', name))) return undefined
        return { path, namespace: 'lacking' }
      })
      onLoad({ filter: /./, namespace: 'lacking' }, () => ({ contents: 'module.exports = {}' }))
    },
  }
}
