/**
 * Keeps each entry of the bundle from loading code that only another entry uses.
 *
 * When esbuild splits code, an entry loads every used file that it can reach. An entry point of core, such as
 * `@goethe/core/internal/schedule`, reaches all the files that it exports. So each importer gets its own copy of that
 * entry point, which exports only from the files with a name that the importer takes. The same goes for `@goethe/store`.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'esbuild'

const packages = fileURLToPath(new URL('../packages', import.meta.url))

export const narrowEntries: Plugin = {
  name: 'narrow-entries',
  setup({ onResolve, onLoad }) {
    const filter = /^@goethe\/(core\/internal\/|store$)/
    onResolve({ filter, namespace: 'file' }, ({ path, importer }) => ({
      path: sourceOf(path),
      suffix: `?${importer}`,
      sideEffects: false,
    }))
    onLoad({ filter: /core.src.internal.|store.src.index/ }, async ({ path, suffix }) => {
      if (suffix === '') return undefined
      const taken = namesFrom(await readFile(suffix.slice(1), 'utf8'))
      const contents = (await readFile(path, 'utf8')).replaceAll(
        /^export (?:type )?\{([^}]*)\} from .*/gm,
        (statement, names: string) =>
          names.split(',').some((name) => taken.has(name.trim().split(' ').at(-1)!))
            ? statement
            : '',
      )
      return { contents, loader: 'ts' }
    })
  },
}

function sourceOf(entryPoint: string): string {
  const [, name, ...path] = entryPoint.split('/')
  return join(packages, name!, 'src', `${path.join('/') || 'index'}.ts`)
}

/** Returns the names of the values that a module imports or exports from other packages of this repository. */
function namesFrom(code: string): Set<string> {
  const lists = code.match(/(?<=^(?:import|export) \{)[^}]*(?=\} from '@goethe\/)/gm) ?? []
  return new Set(
    lists
      .join()
      .replaceAll(/\btype \w+/g, '')
      .match(/\w+/g),
  )
}
