// Compiles main.ts, because Node.js 20 does not run TypeScript, and starts it.
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

/** @param {string} name */
const pathTo = (name) => fileURLToPath(new URL(name, import.meta.url))

await build({
  entryPoints: [pathTo('main.ts')],
  outfile: pathTo('dist/main.js'),
  bundle: true,
  packages: 'external',
  platform: 'node',
  format: 'esm',
  target: 'node20',
  sourcemap: true,
  logLevel: 'warning',
  // The tsconfig.json of the workspace would resolve packages to their sources instead of the build.
  tsconfigRaw: {},
})
await import(new URL('dist/main.js', import.meta.url).href)
