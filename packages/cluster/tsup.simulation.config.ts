import { defineConfig } from 'tsup'

// Not published: beside what is, and with the core's sources in it, so that nothing else is built.
export default defineConfig({
  entry: { simulate: 'simulation/main.ts' },
  outDir: 'node_modules/.simulation',
  format: 'esm',
  target: 'node26',
  noExternal: [/^@goethe\//],
  esbuildOptions(options) {
    // tsconfig.base.json has the paths of all other packages.
    options.alias = { '@goethe/directory-lock': '../directory-lock/src/no-directories.ts' }
  },
})
