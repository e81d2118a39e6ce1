import { readFile } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Plugin, build } from 'esbuild'
import { root } from '../scripts/support/run.ts'

/**
 * Bundles the `main.ts` of a folder of tests with the sources of the packages. Resolves with the path of the program.
 * In the bundle, `tuning.ts` and `limits.ts` of core and postgres each have a function `setLimits`.
 *
 * @param checkout an installed clone whose packages take the place of these
 */
export async function bundleSources(folder: string, plugins: Plugin[] = [], checkout?: string) {
  const outfile = join(
    root,
    `node_modules/.${folder}`,
    `${checkout ? 'checkout' : basename(folder)}.mjs`,
  )
  await build({
    entryPoints: [join(root, 'tests', folder, 'main.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    loader: { '.sql': 'text' },
    external: ['classic-level', 'fs-native-extensions'],
    tsconfig: join(checkout ?? root, 'tsconfig.base.json'),
    alias: {
      '@goethe/directory-lock': resolve(checkout ?? root, 'packages/directory-lock/src/index.ts'),
    },
    // Some dependencies are CommonJS.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url)" },
    plugins: [changeableLimits, ownAddresses, ...plugins],
    logLevel: 'error',
  })
  return outfile
}

const changeableLimits: Plugin = {
  name: 'changeable-limits',
  setup({ onLoad }) {
    onLoad(
      { filter: /(core|postgres)[/\\]src[/\\](\w+[/\\])*(tuning|limits)\.ts$/ },
      async ({ path }) => {
        const source = await readFile(path, 'utf8')
        const names = source.match(/(?<=^export const )\w+/gm)?.join()
        const setter = `export function setLimits(limits) { ({ ${names} } = limits) }`
        return {
          contents: source.replaceAll('export const ', 'export let ') + setter,
          loader: 'ts',
        }
      },
    )
  },
}

/** Tests find the built command and the released SQL by the addresses of these files, which a bundle would change. */
const ownAddresses: Plugin = {
  name: 'own-addresses',
  setup({ onLoad }) {
    onLoad({ filter: /(goethe-process|released-schema)\.ts$/ }, async ({ path }) => {
      const url = JSON.stringify(pathToFileURL(path).href)
      const source = await readFile(path, 'utf8')
      return { contents: source.replaceAll('import.meta.url', url), loader: 'ts' }
    })
  },
}
