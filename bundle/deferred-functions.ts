/**
 * Lets the entry `goethe` load the code of `connect` and of `readConfig` at their first call.
 *
 * As in deferred-packages.ts, that code goes into a CommonJS file. But it must share core with the rest of the
 * bundle, or its errors and events would have other classes, and Jest cannot `require` an ES module. So the file
 * exports a function, whose caller supplies the source files that the entry has loaded anyway. It contains all others.
 *
 * `goethe/client`, the server and the command keep ES modules of this code, from which a bundler can drop what is unused.
 */
import { mkdir, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { type BuildOptions, type Plugin, build } from 'esbuild'
import { noteBundledFiles, sourcesOf } from '../build-settings/bundled-files.ts'
import { withClassNames } from '../build-settings/class-names.ts'
import { builtinsWithoutRequire, packageGetters } from './deferred-packages.js'

interface DeferredFunction {
  readonly name: string
  /** Its module, as index.ts imports it. */
  readonly source: string
  /** The name of its built file. */
  readonly file: string
  /** A function that is called before the code loads, and its module. */
  readonly prepare?: { readonly name: string; readonly source: string }
}

const functions: readonly DeferredFunction[] = [
  {
    name: 'connect',
    source: '../packages/client/src/connect.js',
    file: 'connect.cjs',
    prepare: {
      name: 'checkHttp2Timers',
      source: '../packages/client/src/connection/http2-timers.js',
    },
  },
  {
    name: 'readConfig',
    source: '../packages/server/src/config/read-config.js',
    file: 'config.cjs',
  },
]

/** Exports all classes that a deferred function shares with the entry. */
const sharedExports = `
  export * from '@goethe/core'
  export * from '../packages/server/src/config/config-error.js'`

const forNode = {
  tsconfig: 'tsconfig.json',
  bundle: true,
  write: false,
  format: 'cjs',
  platform: 'node',
  target: 'node26',
} as const satisfies BuildOptions

type Options = typeof forNode & { readonly alias: Record<string, string> }

export const deferredFunctions: Plugin = {
  name: 'deferred-functions',
  setup({ initialOptions, onResolve, onLoad }) {
    const namespace = 'deferred-function'
    let shared: Promise<Set<string>> | undefined
    onResolve({ filter: /^\.\.\/packages\//, namespace: 'file' }, ({ path }) =>
      functions.some(({ source }) => source === path) ? { path, namespace } : undefined,
    )
    onResolve({ filter: /\.cjs$/, namespace }, ({ path }) => ({ path, external: true }))
    onLoad({ filter: /./, namespace }, async ({ path }) => {
      const deferred = functions.find(({ source }) => source === path)!
      // The alias leads to sources, because an install from git builds no other package first.
      const options = { ...forNode, alias: initialOptions.alias ?? {} }
      const code = await codeOf(deferred, await (shared ??= sharedFiles(options)), options)
      await writeFiles(initialOptions.outdir!, deferred.file, code)
      return { contents: callerOf(deferred, code), resolveDir: '.' }
    })
  },
}

async function sharedFiles(options: Options): Promise<Set<string>> {
  const stdin = { contents: sharedExports, resolveDir: '.' }
  const { metafile } = await build({ ...options, stdin, metafile: true, logLevel: 'error' })
  return new Set(Object.values(metafile.outputs).flatMap(sourcesOf))
}

/** Returns the code of a function, which calls `supply` for each shared file. */
async function codeOf(
  { source }: DeferredFunction,
  shared: Set<string>,
  options: Options,
): Promise<string> {
  const suppliedFiles: Plugin = {
    name: 'supplied-files',
    setup({ onResolve }) {
      onResolve({ filter: /^\..*\.js$/, namespace: 'file' }, ({ path, resolveDir }) => {
        const file = join(resolveDir, path).replace(/js$/, 'ts')
        if (!shared.has(file)) return undefined
        return {
          path: relative('.', file).replaceAll('\\', '/'),
          external: true,
          sideEffects: false,
        }
      })
    },
  }
  const { outputFiles } = await build({
    ...options,
    entryPoints: [source],
    plugins: [suppliedFiles, packageGetters, builtinsWithoutRequire, noteBundledFiles],
    banner: { js: '"use strict";\nmodule.exports = function (supply) {\nconst module = {};' },
    footer: { js: 'return module.exports;\n};' },
  })
  return outputFiles[0]!.text.replaceAll('require("../', 'supply("../')
}

async function writeFiles(folder: string, file: string, code: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, file), withClassNames(code))
  await writeFile(join(folder, `load-${file}`), `module.exports = () => require('./${file}')\n`)
}

/** Returns the module that takes the place of the function's own. */
function callerOf({ name, file, prepare }: DeferredFunction, code: string): string {
  const supplied = [...usedExports(code)]
  const objectOf = ([path, names]: [string, Set<string>], at: number): string =>
    `'${path}': { ${[...names].map((used) => `${used}: module${at}.${used}`).join(', ')} }`
  return `
    ${supplied.map(([path], at) => `import * as module${at} from '${path}'`).join('\n')}
    ${prepare ? `import { ${prepare.name} } from '${prepare.source}'` : ''}
    import load from './load-${file}'

    let loaded
    export function ${name}(...given) {
      if (loaded === undefined) {
        ${prepare ? `void ${prepare.name}()` : ''}
        const modules = { ${supplied.map(objectOf).join(',\n')} }
        loaded = load()((path) => modules[path])
      }
      return loaded.${name}(...given)
    }`
}

/**
 * Returns the names that the code uses, by their shared file. Whole namespaces would keep all of core in the bundle of
 * each application, also of one that imports only `goethe/client`.
 */
function usedExports(code: string): Map<string, Set<string>> {
  const used = new Map<string, Set<string>>()
  for (const [, variable, path] of code.matchAll(/(?:var (\w+) = )?supply\("(.*?)"\)/g)) {
    if (variable === undefined) throw new Error(`Deferred code may import only names from ${path}`)
    const names = used.getOrInsert(path!, new Set())
    for (const [, name] of code.matchAll(RegExp(`\\b${variable}\\.(\\w+)`, 'g'))) names.add(name!)
  }
  return used
}
