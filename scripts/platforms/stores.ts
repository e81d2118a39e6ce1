// The packed package on the stores of other projects, and without a binary of LevelDB.
import assert from 'node:assert/strict'
import { existsSync, mkdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { run } from '../support/run.ts'
import { copyPrograms, newProject, recipe, writeFiles } from './project.ts'

const stores = {
  'memory-level': '1.0.0',
  level: '8.0.1',
  'rave-level': '1.0.0',
  'many-level': '2.0.0',
  'sqlite-level': '2.1.1',
}

export async function checkStores(folder: string) {
  const packages = Object.entries(stores).map((entry) => entry.join('@'))
  const types = ['@types/node@26.6.13', '@types/better-sqlite3@9', '@types/readable-stream@4']
  const cwd = await newProject(folder, 'stores', [...packages, ...types, 'typescript@7.1.2'])
  await compileSqlite(join(cwd, 'node_modules/better-sqlite3'))
  copyPrograms(cwd, 'stores.mjs', 'store-types.ts')
  writeFiles(cwd, { 'recipe.mjs': recipe('docs/3-connect/stores.md', 'SqliteLevel') })
  await run(process.execPath, ['recipe.mjs'], { cwd })
  for (const name of Object.keys(stores)) await run(process.execPath, ['stores.mjs', name], { cwd })
  const strict = ['--strict', '--exactOptionalPropertyTypes', '--skipLibCheck', '--noEmit']
  await run('npx', ['tsc', ...strict, '--module', 'nodenext', 'store-types.ts'], { cwd })
  return packages.join(', ')
}

/** Its install script would download a binary from outside the registry. Without optimization, it compiles quickly. */
async function compileSqlite(cwd: string) {
  if (existsSync(join(cwd, 'build/Release/better_sqlite3.node'))) return
  const headers = `--nodedir=${join(realpathSync(process.execPath), '../..')}`
  const env = { ...process.env, CFLAGS: '-O0', CXXFLAGS: '-O0' }
  await run('npm', ['run', 'build-release', '--', headers], { cwd, env })
}

export async function checkMissingLevelDb(folder: string) {
  const cwd = await newProject(folder, 'no-leveldb', [])
  writeFiles(cwd, {
    'directory.mjs': `import { openLog } from 'goethe'
      await (await openLog(new URL('my log', import.meta.url))).close()`,
    'others.mjs': "import 'goethe/core'; import 'goethe/client'; import 'goethe/postgres'",
  })
  await run(process.execPath, ['directory.mjs'], { cwd })
  assert(existsSync(join(cwd, 'my log/CURRENT')))

  mkdirSync(join(cwd, 'unfit/build/Release'), { recursive: true })
  writeFiles(cwd, { 'unfit/build/Release/level.node': 'for another system' })
  for (const binaries of ['missing', 'unfit']) {
    // The loader of classic-level looks for its binary in this folder.
    const options = { cwd, env: { ...process.env, CLASSIC_LEVEL_PREBUILD: join(cwd, binaries) } }
    await assert.rejects(run(process.execPath, ['directory.mjs'], options), /npm rebuild/)
    await run(process.execPath, ['others.mjs'], options)
  }
  return 'the error names the remedy'
}
