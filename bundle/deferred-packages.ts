/**
 * Lets the bundle load a large package when a program first uses one of its exports.
 *
 * `connect` and `readConfig` are synchronous, so they cannot wait for `import()`. Only `require` loads a file
 * synchronously, and bundlers follow it only in a CommonJS file. So each such package becomes two files:
 *
 * - `NAME.cjs` has the package with its dependencies.
 * - `load-NAME.cjs` exports a function that requires it. The bundle imports only this file.
 *
 * The sources import the package as usual, and get an object with a getter for each export. A use at the top
 * level of a module therefore loads the package at once; tests/smoke/loaded-code.e2e.test.ts notices that.
 */
import { writeFile } from 'node:fs/promises'
import { createRequire, isBuiltin } from 'node:module'
import { join } from 'node:path'
import { type Plugin, build } from 'esbuild'
import { noteBundledFiles } from '../build-settings/bundled-files.ts'

/** The names of their files, by package. */
const fileNames: Record<string, string> = { '@grpc/grpc-js': 'grpc', yaml: 'yaml', zod: 'zod' }
const names = Object.keys(fileNames)

const requireAsServer = createRequire(new URL('../packages/server/package.json', import.meta.url))

/** Writes the two files of each package. */
export const deferredPackages: Plugin = {
  name: 'deferred-packages',
  setup({ initialOptions, onStart }) {
    onStart(async () => {
      await Promise.all(names.map((name) => writePackage(name, initialOptions.outdir!)))
    })
  },
}

/** Replaces each of these packages by its getters. */
export const packageGetters: Plugin = {
  name: 'package-getters',
  setup({ onResolve, onLoad }) {
    // The getters are CommonJS, so an ES module between them and the file makes that an `import`.
    onResolve({ filter: /./, namespace: 'deferred' }, ({ path }) => ({ path, namespace: 'loader' }))
    onResolve({ filter: /./, namespace: 'loader' }, ({ path }) => ({ path, external: true }))
    onResolve({ filter: new RegExp(`^(${names.join('|')})$`) }, ({ path }) => ({
      path,
      namespace: 'deferred',
    }))
    onLoad({ filter: /./, namespace: 'deferred' }, ({ path }) => ({ contents: gettersOf(path) }))
    onLoad({ filter: /./, namespace: 'loader' }, ({ path }) => ({
      contents: `export { default as load } from './load-${fileNames[path]}.cjs'`,
    }))
  },
}

function gettersOf(name: string): string {
  return `
    const { load } = require('${name}')
    let loaded
    for (const key of ${JSON.stringify(Object.keys(requireAsServer(name)))})
      Object.defineProperty(exports, key, { enumerable: true, get: () => (loaded ??= load())[key] })`
}

/** grpc-js waits for a turn of the event loop before it connects. As in `nextTurn`, fake timers must not hold that back. */
const realImmediate = `"use strict";
function setImmediate(callback) {
  const turn = process.getBuiltinModule('node:timers/promises').scheduler?.yield?.();
  if (turn) turn.then(callback);
  else globalThis.setImmediate(callback);
}`

async function writePackage(name: string, folder: string): Promise<void> {
  const file = `${fileNames[name]}.cjs`
  await build({
    entryPoints: [requireAsServer.resolve(name)],
    outfile: join(folder, file),
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    banner: name === '@grpc/grpc-js' ? { js: realImmediate } : {},
    plugins: [builtinsWithoutRequire, noteBundledFiles],
  })
  await writeFile(join(folder, `load-${file}`), `module.exports = () => require('./${file}')\n`)
}

/** If a program bundles this code again as an ES module, it has no `require` for the modules of Node.js. */
export const builtinsWithoutRequire: Plugin = {
  name: 'builtins-without-require',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[^.]/ }, ({ path }) =>
      isBuiltin(path) ? { path, namespace: 'builtin' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}')`,
    }))
  },
}
