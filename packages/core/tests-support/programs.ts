import { mkdir } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const corePackage = new URL('../', import.meta.url)
const sourceOf = (name: string): string => fileURLToPath(new URL(`src/${name}.ts`, corePackage))

/**
 * Makes a program of a file in the folder `tests-support` of a package, which a process of its own can
 * run. Resolves with its path.
 */
export async function program(name: string, packageFolder = corePackage): Promise<string> {
  // Beside the installed packages, so that it finds those that are not bundled.
  const folder = fileURLToPath(new URL('node_modules/.tests/', packageFolder))
  await mkdir(folder, { recursive: true })
  const outfile = `${folder}${name}-${process.pid}.mjs`
  await build({
    entryPoints: [fileURLToPath(new URL(`tests-support/${name}.ts`, packageFolder))],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    alias: {
      '@goethe/core/internal': fileURLToPath(new URL('src/internal', corePackage)),
      '@goethe/core/repair': sourceOf('repair'),
      '@goethe/core': sourceOf('index'),
    },
    external: ['@goethe/directory-lock', 'classic-level', 'abstract-level', 'events'],
    logLevel: 'error',
  })
  return outfile
}
