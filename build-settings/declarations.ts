import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join, relative, win32 } from 'node:path'
import { fileURLToPath } from 'node:url'
import { rollup } from 'rollup'
import { dts } from 'rollup-plugin-dts'

const root = fileURLToPath(new URL('..', import.meta.url))
const compiler = join(root, 'node_modules/typescript-7/bin/tsc')

/**
 * Writes the declarations of a package into its folder `dist`, one file per entry, with common parts
 * in files of their own. It does not check types: `npm run typecheck` does.
 *
 * The compiler writes one declaration file per module, and rollup joins them. This takes a tenth of
 * the time that tsup needs for declarations.
 *
 * @param folder the package, with a tsconfig.json
 * @param entries source files by the names of their entries
 * @param options.inlined packages whose declarations become part of these
 * @param options.paths source files from the root, by the names of the packages that they replace
 */
export async function writeDeclarations(
  folder: string,
  entries: Record<string, string>,
  { inlined, paths }: { inlined: string[]; paths: Record<string, string[]> },
) {
  // Inside the package, so that the compiler finds its dependencies.
  const modules = join(folder, 'dist/modules')
  const declarationOf = (source: string) => join(modules, source.replace(/\.ts$/, '.d.ts'))
  try {
    const emit = [
      '--noEmit',
      'false',
      '--declaration',
      '--emitDeclarationOnly',
      '--noCheck',
      '--checkers',
      '1',
    ]
    execFileSync(process.execPath, [compiler, ...emit, '--rootDir', root, '--outDir', modules], {
      cwd: folder,
      // `npm pack --json` runs this build, and needs the standard output for itself.
      stdio: ['ignore', process.stderr, process.stderr],
    })
    const input = Object.entries(entries).map(([name, source]) => [
      name,
      declarationOf(relative(root, join(folder, source))),
    ])
    const found = Object.entries(paths).map(([name, sources]) => [name, sources.map(declarationOf)])
    const bundle = await rollup({
      input: Object.fromEntries(input),
      external: (id) => isPackage(id) && !inlined.includes(id) && !(id in paths),
      // The plugin also reports the types of private members. nameless-types.ts finds those that programs need.
      onwarn: (warning, warn) => {
        if (!warning.message.includes('private shared type exports')) warn(warning)
      },
      plugins: [
        dts({ includeExternal: inlined, compilerOptions: { paths: Object.fromEntries(found) } }),
      ],
    })
    await bundle.write({
      dir: join(folder, 'dist'),
      entryFileNames: '[name].d.ts',
      chunkFileNames: ({ name }) => `${name.replace(/\.d$/, '')}-[hash].d.ts`,
    })
  } finally {
    rmSync(modules, { recursive: true, force: true })
  }
}

/** Whether an import names a package. Rollup also asks for resolved paths, which on Windows begin with a drive. */
export function isPackage(id: string) {
  return !id.startsWith('.') && !win32.isAbsolute(id)
}
