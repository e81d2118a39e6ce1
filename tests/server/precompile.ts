/**
 * Runs once before the tests in CI, which start more than a hundred servers. Half of a start is the
 * compilation of JavaScript, and the compile cache of Node.js saves only half as much as the cache of a
 * script. So this joins the built modules into one script, and lets one server fill its cache. The tests
 * of the command line run the modules themselves.
 */
import { existsSync } from 'node:fs'
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Plugin, build } from 'esbuild'
import { bundledMain } from '../../packages/cli/tests-support/goethe-process.js'
import { startServerProcess } from './server-process.js'

export default async function precompile(): Promise<(() => Promise<void>) | undefined> {
  // A test of the sources needs no build.
  if (process.env['CI'] !== 'true' || !existsSync(bundledMain)) return undefined
  const folder = await mkdtemp(join(tmpdir(), 'goethe-precompiled-'))
  const main = join(folder, 'main.cjs')
  await joinModules(join(folder, 'program.js'))
  await copyFile(new URL('precompiled-main.cjs', import.meta.url), main)
  await fillCache(main)
  // Windows has no SIGTERM, so there the server ends without a cache.
  if (existsSync(join(folder, 'program.cache'))) process.env['GOETHE_TEST_PRECOMPILED_MAIN'] = main
  return () => rm(folder, { recursive: true })
}

async function joinModules(outfile: string): Promise<void> {
  const url = JSON.stringify(pathToFileURL(bundledMain).href)
  const { outputFiles } = await build({
    entryPoints: [bundledMain],

    write: false,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    define: { 'import.meta.url': url },
    plugins: [requiredPackages],
    logLevel: 'error',
  })
  const code = outputFiles[0]!.text.replace(/^#!.*/, '').replaceAll(/[^\0-\x7f]/g, escaped)
  const loader = `process.getBuiltinModule('node:module').createRequire(${url})`
  await writeFile(
    outfile,
    `(async function () { 'use strict'; const loadPackage = ${loader}; ${code}\n})`,
  )
}

/** ASCII needs no decoding. Other characters are only in comments, strings and patterns. */
function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** A script cannot import, so it requires the modules of Node.js and the native packages. */
const requiredPackages: Plugin = {
  name: 'required-packages',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[^.]/ }, ({ path, kind }) =>
      kind === 'entry-point' ? undefined : { path, namespace: 'required' },
    )
    onLoad({ filter: /./, namespace: 'required' }, ({ path }) => ({
      contents: `module.exports = loadPackage(${JSON.stringify(path)})`,
    }))
  },
}

async function fillCache(main: string): Promise<void> {
  await using server = await startServerProcess({
    main,
    args: ['--disk-reserve-bytes', '0'],
  })
  const events = `${server.url}/v1/topics/first/events`
  await (await fetch(events, { method: 'POST', body: 'Faust' })).text()
  await (await fetch(events)).text()
  server.kill('SIGTERM')
  await server.ended
}
