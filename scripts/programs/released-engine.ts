// Builds parts of an earlier release from the history of this repository, for tests of rolling updates and of
// ordinary programs.
import { execFileSync, spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
} from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'

/** The commit of the last release. */
export const lastRelease = '1ced886d'

/** The commit of release 0.11, the last one with version 4 of the schema. */
export const release011 = 'b3872296'

/** The commit of release 0.10, the first with undos. */
export const release010 = '75ef8416'

/** The commit of release 0.9, the last one without format 4 of the workflows' journal. */
export const release09 = '013bfaa6'

/** The commit of release 0.8, the first with version 4 of the schema. */
export const release08 = '3153acea'

/** The commit of release 0.7, which has version 3 of the schema. */
export const release07 = 'a7220df8'

/** The commit of release 0.6, which has version 2 of the schema and format 1 of the workflows' journal. */
export const release06 = '934ce9ae'

/** The commit of release 0.5, the oldest one that can use today's schema. */
export const oldestRelease = '1d1a010d'

/** False in a shallow clone, and in a copy without git. */
export function hasLastRelease() {
  return spawnSync('git', ['cat-file', '-e', oldestRelease], { cwd: root }).status === 0
}

/** Resolves to the URL of a module with a release's exports of `@goethe/postgres`, and its conformance suite. */
export function buildReleasedEngine(commit = lastRelease) {
  const contents = `
    export * from './packages/postgres/src/index.js'
    export { eventLogConformance } from './packages/core/conformance/index.js'`
  return moduleOf('postgres', commit, contents)
}

/** Resolves to the URL of a module with a release's exports of `@goethe/workflows`. */
export function buildReleasedWorkflows(commit = lastRelease) {
  return moduleOf('workflows', commit, `export * from './packages/workflows/src/index.js'`)
}

/**
 * Resolves to the URL of a module that may use all packages of the last release. Its console has an empty page.
 *
 * @param contents the source of that module
 */
export function buildReleasedLibrary(contents: string) {
  return moduleOf('all', lastRelease, contents)
}

/** @param name the folder in `packages` that the module needs beside core, or 'all' */
async function moduleOf(name: string, commit: string, contents: string) {
  const built = join(cacheFolder, `${name}-${commit}-${hash('sha1', contents).slice(0, 8)}.mjs`)
  if (!existsSync(built)) await build({ name, commit, contents, built })
  return pathToFileURL(built).href
}

interface ReleasedModule {
  name: string
  commit: string
  contents: string
  built: string
}

async function build({ name, commit, contents, built }: ReleasedModule) {
  const esbuild = await import('esbuild')
  mkdirSync(cacheFolder, { recursive: true })
  const folder = mkdtempSync(join(cacheFolder, 'release-'))
  const paths =
    name === 'all'
      ? ['package.json', 'packages']
      : ['packages/core', `packages/${name}`, 'packages/directory-lock']
  const input = execFileSync('git', ['archive', commit, 'tsconfig.base.json', ...paths], {
    cwd: root,
    maxBuffer: 2 ** 28,
  })
  execFileSync('tar', ['-x'], { cwd: folder, input })
  // The release gets today's libraries, and its own loader would not find the addon of the lock among them.
  const lockLoader = 'packages/directory-lock/src/system-lock.ts'
  if (name === 'all') copyFileSync(join(root, lockLoader), join(folder, lockLoader))
  await esbuild.build({
    stdin: { contents, resolveDir: folder },
    alias: entryPointsIn(folder),
    nodePaths: readdirSync(join(folder, 'packages')).map((own) =>
      join(root, 'packages', own, 'node_modules'),
    ),
    // Dependencies in CommonJS require the modules of Node.js.
    banner: {
      js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);",
    },
    loader: { '.sql': 'text' },
    external: ['pg', 'classic-level', 'fs-native-extensions'],
    bundle: true,
    format: 'esm',
    platform: 'node',
    outfile: join(folder, 'engine.mjs'),
  })
  // Several test files may build at once.
  renameSync(join(folder, 'engine.mjs'), built)
  rmSync(folder, { recursive: true })
}

/** Returns the source file of each entry point of a release. */
function entryPointsIn(folder: string) {
  const config = readFileSync(join(folder, 'tsconfig.base.json'), 'utf8')
  const paths: Record<string, [string]> = JSON.parse(config.replaceAll(/^ *\/\/.*$/gm, ''))
    .compilerOptions.paths
  paths['@goethe/directory-lock'] = ['packages/directory-lock/src/index.ts']
  return Object.fromEntries(
    Object.entries(paths).map(([name, [path]]) => [name, join(folder, path)]),
  )
}
