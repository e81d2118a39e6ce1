// Bundles the model with the sources of the packages. In the bundle, a seed can change core's limits.
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join, relative, resolve } from 'node:path'
import { root } from '../../scripts/run.mjs'
import { bundleSources } from '../bundle-sources.mjs'

/**
 * Returns the path of the program.
 *
 * @param {string} [checkout] an installed clone whose packages take the place of these
 */
export function bundleModel(checkout) {
  const plugins = [changeableLimits, ...(checkout ? [packagesOf(resolve(checkout))] : [])]
  return bundleSources('model', plugins, checkout)
}

/** @type {import('esbuild').Plugin} */
const changeableLimits = {
  name: 'changeable-limits',
  setup({ onLoad }) {
    onLoad({ filter: /core[/\\]src[/\\]limits\.ts$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8')
      const names = source.match(/(?<=^export const )\w+/gm)?.join()
      const setter = `export function setLimits(limits) { ({ ${names} } = limits) }`
      return { contents: source.replaceAll('export const ', 'export let ') + setter, loader: 'ts' }
    })
  },
}

/**
 * @param {string} checkout
 * @returns {import('esbuild').Plugin}
 */
function packagesOf(checkout) {
  return {
    name: 'packages-of-checkout',
    setup({ onResolve }) {
      onResolve({ filter: /^(\.\.\/)+packages\// }, ({ path, resolveDir }) => {
        const other = join(checkout, relative(root, join(resolveDir, path))).replace(/js$/, 'ts')
        return existsSync(other) ? { path: other } : undefined
      })
    },
  }
}
