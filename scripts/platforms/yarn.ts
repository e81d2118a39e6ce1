// Installs the package with Yarn's Plug'n'Play, which leaves it in a zip file and replaces parts of node:fs.
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { run } from '../support/run.ts'
import { install, packedIn } from '../smoke/project.ts'
import { startTemporaryPostgres } from '../programs/temporary-postgres.ts'
import { emptyProject, recipe, writeFiles } from './project.ts'
import { copyTour, summaryOf } from './tour.ts'

export async function checkYarn(folder: string) {
  const home = emptyProject(folder, 'yarn-itself')
  await install(home, ['@yarnpkg/cli-dist@4.19.0'])
  const program = join(home, 'node_modules/@yarnpkg/cli-dist/bin/yarn.js')
  const project = emptyProject(folder, 'yarn')
  const settings = await settingsIn(folder)
  const postgres = await startTemporaryPostgres()
  try {
    const env = { ...process.env, ...settings, DATABASE_URL: postgres.address }
    const yarn = (...words: string[]) =>
      run(process.execPath, [program, ...words], { cwd: project, env })
    writeFiles(project, { 'yarn.lock': '', 'seats.mjs': recipe('README.md', 'openPostgresLog') })
    await yarn('add', `goethe@file:${packedIn(folder)}`, 'pg@8.23.1')
    assert.ok(existsSync(join(project, '.pnp.cjs')), "Yarn has not used Plug'n'Play")

    assert.equal(await yarn('node', 'seats.mjs'), 'Lotte has 12A\n')
    const place = `--postgres=${postgres.address}`
    await yarn('goethe', 'append', 'orders', 'Faust', place)
    assert.match(await yarn('goethe', 'read', 'orders', place), /Faust/)
    copyTour(project)
    return summaryOf(await yarn('node', 'tour.mjs'))
  } finally {
    postgres.stop()
  }
}

/** Yarn does not read npm's settings, but must use the same registry. */
async function settingsIn(folder: string) {
  const registry = (await run('npm', ['config', 'get', 'registry'])).trim()
  return {
    YARN_NPM_REGISTRY_SERVER: registry,
    YARN_GLOBAL_FOLDER: join(folder, 'yarn-cache'),
    YARN_ENABLE_TELEMETRY: '0',
    YARN_ENABLE_SCRIPTS: '0',
    // Otherwise `yarn add` may ask a search service for types.
    YARN_TS_ENABLE_AUTO_TYPES: '0',
  }
}
