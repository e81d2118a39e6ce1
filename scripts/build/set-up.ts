// Installs the dependencies and builds the packages, which every command needs first. Skips each
// part if nothing has changed since the last time, so that a second `npm start` starts at once.
import { existsSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { buildBundle, declareBundle } from './build-bundle.ts'
import { packageInputs } from './build-inputs.ts'
import { inParallel } from '../support/in-parallel.ts'
import { root, run, runTool } from '../support/run.ts'
import { step } from '../support/step.ts'
import { cacheFolder, stampOf, unchanged, unlessDone } from '../support/unless-done.ts'

interface Package {
  folder: string
  manifest: any
}

/** The pinned package manager, in the form that npx expects: `pnpm@` and a version. */
export const pnpm = String(readJson(join(root, 'package.json')).packageManager)

/**
 * Installs the dependencies and builds the packages. Resolves with the reports of both steps. If
 * the install fails, there is no build.
 */
export async function setUp() {
  const installed = await setUpTools()
  if (installed.result !== 'ok') return [installed]
  return [installed, await buildPackages()]
}

/** Only builds the packages, whose dependencies must be installed. */
export function buildPackages() {
  return step('build', 'Building packages', build)
}

/**
 * Only installs the dependencies, for the compiler, the linter and other tools that read the sources.
 */
export function setUpTools() {
  return step('install', `Installing dependencies with ${pnpm}`, install)
}

/**
 * Returns the folders of the workspace that have a package.json: the root, and folders up to two
 * levels below it.
 */
export function members() {
  const inside = (folder: string): string[] =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name !== 'node_modules')
      .map(({ name }) => join(folder, name))
  return [root, ...inside(root).flatMap((folder) => [folder, ...inside(folder)])].filter((folder) =>
    existsSync(join(folder, 'package.json')),
  )
}

/** Returns the packages that have sources, with their folders and manifests. */
export function packages() {
  return members()
    .filter((folder) => dirname(folder) === inRoot('packages') && existsSync(join(folder, 'src')))
    .map((folder) => ({ folder, manifest: readJson(join(folder, 'package.json')) }))
}

/** Whether each package has a build, of any age. `npm pack` builds only the bundle. */
export function arePackagesBuilt() {
  return packages().every(({ folder, manifest }) =>
    outputsOf(manifest).every((path) => existsSync(join(folder, path))),
  )
}

/** Returns the tools that pnpm-workspace.yaml hoists, and that the root lacks. */
export function missingTools() {
  const settings = readFileSync(inRoot('pnpm-workspace.yaml'), 'utf8')
  const hoisted = settings.slice(settings.indexOf('publicHoistPattern:')).split(/[\s'*]+/)
  return Object.keys(readJson(inRoot('scripts/package.json')).devDependencies).filter(
    (name) => hoisted.includes(name) && !existsSync(inRoot(`node_modules/${name}`)),
  )
}

function install() {
  const manifests = members().map((folder) => join(folder, 'package.json'))
  const inputs = [inRoot('pnpm-lock.yaml'), inRoot('pnpm-workspace.yaml'), ...manifests]
  // pnpm writes this file at the end of each install, including one that a developer starts
  // directly.
  const record = inRoot('node_modules/.modules.yaml')
  return unlessDone('install', inputs, [record], cacheFolder, async () => {
    const isInstalledByHand = [...inputs, stampOf('install', cacheFolder)].every(
      (path) => changedAtMs(path) < changedAtMs(record),
    )
    if (isInstalledByHand && hasAllDependencies()) return
    const pnpmInstall = ['--yes', pnpm, 'install', '--frozen-lockfile']
    await run('npx', pnpmInstall)
    // If a tool moves from the dependencies of the root to another package, pnpm removes its link
    // even if it now hoists the tool. Then only a fresh install helps.
    if (missingTools().length === 0) return
    rmSync(inRoot('node_modules'), { recursive: true })
    await run('npx', pnpmInstall)
  })
}

/** pnpm keeps a lockfile of what it has installed. It is shorter after an install with a filter, and lacks the first document, which pins pnpm. */
function hasAllDependencies() {
  const installed = inRoot('node_modules/.pnpm/lock.yaml')
  return (
    existsSync(installed) &&
    readFileSync(inRoot('pnpm-lock.yaml'), 'utf8').endsWith(readFileSync(installed, 'utf8')) &&
    missingTools().length === 0
  )
}

function changedAtMs(path: string) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
}

async function build() {
  const built = await inParallel(packages(), buildPackage)
  const notes = [await buildBundle(), await declareBundle()]
  if (notes.some((note) => note !== unchanged)) built.push(['goethe'])
  return built.flat().join(', ') || unchanged
}

/** Builds a package if it has changed. Resolves with its name, or with nothing if it was up to date. */
async function buildPackage({ folder, manifest }: Package): Promise<string[]> {
  const inputs = packageInputs(folder)
  const outputs = outputsOf(manifest).map((path) => join(folder, path))
  const note = await unlessDone(`build ${manifest.name}`, inputs, outputs, cacheFolder, () =>
    runTool('tsup/dist/cli-default.js', [], { cwd: folder }),
  )
  return note === unchanged ? [] : [manifest.name]
}

/** Returns the files that the build of a package writes: its exports, or else its command. A pattern stands for its folder. */
function outputsOf(manifest: any): string[] {
  const strings = (value: unknown): string[] =>
    typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(strings)
  return strings(manifest.exports ?? './dist/main.js')
    .filter((path) => path.startsWith('./dist/'))
    .map((path) => path.replace(/\/\*\.js$/, ''))
}

function inRoot(path: string) {
  return join(root, path)
}

function readJson(path: string) {
  return JSON.parse(readFileSync(path, 'utf8'))
}
