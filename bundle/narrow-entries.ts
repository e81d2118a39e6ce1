/**
 * Keeps each entry of the bundle from loading code that only another entry uses.
 *
 * When esbuild splits code, an entry loads every used file that it can reach. An entry point of core, such as
 * `@goethe/core/internal/schedule`, reaches all the files that it exports. So each importer gets its own copy of that
 * entry point, which exports only from the files with a name that the importer mentions.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'esbuild'

const prefix = '@goethe/core/internal/'
const folder = fileURLToPath(new URL('../packages/core/src/internal', import.meta.url))

export const narrowEntries: Plugin = {
  name: 'narrow-entries',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: RegExp(`^${prefix}`), namespace: 'file' }, ({ path, importer }) => ({
      path: join(folder, `${path.slice(prefix.length)}.ts`),
      suffix: `?${importer}`,
      sideEffects: false,
    }))
    onLoad({ filter: /core[/\\]src[/\\]internal[/\\]/ }, async ({ path, suffix }) => {
      if (suffix === '') return undefined
      const mentioned = new Set((await readFile(suffix.slice(1), 'utf8')).match(/\w+/g))
      const contents = (await readFile(path, 'utf8')).replaceAll(
        /^export (?:type )?\{([^}]*)\} from .*/gm,
        (statement, names: string) =>
          names.split(',').some((name) => mentioned.has(name.trim().split(' ').at(-1)!))
            ? statement
            : '',
      )
      return { contents, loader: 'ts' }
    })
  },
}
