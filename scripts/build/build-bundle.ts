// Builds the package `goethe` in bundle/dist. The container image needs only its code, so the declarations
// are a step of their own.
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { entries, inlinedTypes } from '../../bundle/entries.mjs'
import { buildInputs } from './build-inputs.ts'
import { root, run } from '../support/run.ts'
import { cacheFolder, isDone, unlessDone } from '../support/unless-done.ts'

const folder = join(root, 'bundle')
const dist = join(folder, 'dist')
const codeFiles = [...Object.keys(entries), 'core-browser', 'main', 'health-check'].map((name) =>
  join(dist, `${name}.js`),
)

export const declarationFiles = Object.keys(entries).map((name) => join(dist, `${name}.d.ts`))

/** Builds the code, unless it is up to date. */
export function buildBundle() {
  return unlessDone('bundle', inputs(), codeFiles, cacheFolder, async () => {
    // Everything in this folder is packed, and the names of chunks change with their content, so
    // old chunks must go.
    rmSync(dist, { recursive: true, force: true })
    await run(process.execPath, ['node_modules/tsup/dist/cli-default.js'], { cwd: folder })
  })
}

/** Compares the built code with the sources of all packages. */
export function bundleState() {
  if (!codeFiles.every((path) => existsSync(path))) return 'missing'
  return isDone('bundle', inputs(), codeFiles, cacheFolder) ? 'current' : 'outdated'
}

/** Adds the declarations to the built code, unless they are up to date. */
export function declareBundle() {
  return unlessDone('bundle declarations', inputs(), declarationFiles, cacheFolder, async () => {
    // This module loads before the tools are installed.
    const { writeDeclarations } = await import('../../build-settings/declarations.ts')
    const config = readFileSync(join(root, 'tsconfig.base.json'), 'utf8')
    const { paths } = JSON.parse(config.replaceAll(/^ *\/\/.*$/gm, '')).compilerOptions
    await writeDeclarations(folder, entries, {
      inlined: inlinedTypes,
      paths: { ...paths, pino: ['bundle/pino.ts'] },
    })
    for (const file of declarationFiles) {
      const [, name] = /^import .* from '(@goethe\/.*)'/m.exec(readFileSync(file, 'utf8')) ?? []
      if (name) throw new Error(`${file} imports ${name}, which users lack: mark its use @internal`)
      // A program that imports only this entry can then name the types of the log in its own declarations.
      if (file !== join(dist, 'core.d.ts')) appendFileSync(file, "import './core.js';\n")
    }
  })
}

function inputs() {
  return [
    ...buildInputs(folder, join(root, 'packages')),
    join(root, 'scripts/build/build-bundle.ts'),
  ]
}
