// Hooks that let Node.js import the TypeScript sources, for the tests. Vitest's own loader turns
// each use of an import into a call of a getter, which the compiler of V8 cannot remove.
import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import type { LoadHookSync, ResolveHookSync } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { transformSync, version } from 'esbuild'
import { pageSource } from '../../packages/console/build-page.mjs'
import { sourcePaths } from './source-paths.ts'
import { sqlModule } from './sql-module.ts'
import { cacheFolder } from '../support/unless-done.ts'

/** Each worker loads the sources, and only the first one has to compile them. */
const compiledFolder = join(cacheFolder, 'compiled')
const compiler = hash('sha1', version + readFileSync(fileURLToPath(import.meta.url), 'utf8'))
mkdirSync(compiledFolder, { recursive: true })

export const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL } = context
  const url = parentURL?.endsWith('.ts') ? sourceOf(specifier, parentURL) : undefined
  return url === undefined ? next(specifier, context) : { url: url.href, shortCircuit: true }
}

export const load: LoadHookSync = (url, context, next) => {
  if (url.endsWith('.sql')) {
    const source = sqlModule(readFileSync(fileURLToPath(url), 'utf8'))
    return { format: 'module', source, shortCircuit: true }
  }
  // The sources import their manifests by name, as bundlers allow.
  const isManifest =
    url.endsWith('/package.json') &&
    !context.conditions.includes('require') &&
    context.importAttributes.type === undefined
  if (!url.endsWith('.ts') && !isManifest) return next(url, context)
  const path = fileURLToPath(url)
  const source = pageSource.test(path) ? builtPage() : compile(path)
  return { format: 'module', source, shortCircuit: true }
}

function sourceOf(specifier: string, parent: string) {
  const entry = sourcePaths[specifier]
  if (entry !== undefined) return pathToFileURL(entry)
  if (!specifier.startsWith('.')) return undefined
  const url = new URL(specifier.replace(/(\.js)?$/, '.ts'), parent)
  return existsSync(url) ? url : undefined
}

/** A hook cannot wait, and the build of the console's page has an asynchronous plugin. */
function builtPage() {
  const builder = new URL('../../packages/console/build-page.mjs', import.meta.url)
  const program = `process.stdout.write(await (await import(${JSON.stringify(builder)})).pageModule())`
  return execFileSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  })
}

function compile(path: string) {
  const source = readFileSync(path, 'utf8')
  const cached = join(compiledFolder, hash('sha1', `${compiler} ${path} ${source}`))
  if (existsSync(cached)) return readFileSync(cached, 'utf8')
  const { code } = transformSync(source, {
    loader: path.endsWith('.json') ? 'json' : 'ts',
    format: 'esm',
    target: 'node26',
    sourcefile: path,
    sourcemap: 'inline',
    sourcesContent: false,
    tsconfigRaw: { compilerOptions: { target: 'ES2024', verbatimModuleSyntax: true } },
  })
  // Another worker must not read half of the file.
  writeFileSync(`${cached}.${process.pid}`, code)
  try {
    renameSync(`${cached}.${process.pid}`, cached)
  } catch {
    // On Windows, that worker may have the finished file open.
  }
  return code
}
