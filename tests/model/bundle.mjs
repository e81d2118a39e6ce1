// Bundles the model with the sources of the packages. In the bundle, a seed can change core's limits.
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * Returns the path of the program.
 *
 * @param {string} [checkout] an installed clone whose packages take the place of these
 */
export async function bundleModel(checkout) {
  const outfile = join(root, 'node_modules/.model', checkout ? 'checkout.mjs' : 'model.mjs')
  await build({
    entryPoints: [join(root, 'tests/model/main.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    external: ['classic-level', 'fs-native-extensions'],
    tsconfig: join(checkout ?? root, 'tsconfig.base.json'),
    alias: {
      '@goethe/directory-lock': resolve(checkout ?? root, 'packages/directory-lock/src/index.ts'),
    },
    // Some dependencies are CommonJS.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url)" },
    plugins: [changeableLimits, ...(checkout ? [packagesOf(resolve(checkout))] : [])],
    logLevel: 'error',
  })
  return outfile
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
