// Builds the Next.js recipe of docs/3-connect/recipes.md, starts it, uses it and stops it.
import assert from 'node:assert/strict'
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from '../support/run.mjs'
import { startTemporaryPostgres } from '../programs/temporary-postgres.mjs'
import { commandIn, install } from './project.mjs'
import { withServer } from './server-process.mjs'

const packages = ['next@16.5.3', 'react@19.3.1', 'react-dom@19.3.1']
const next = 'node_modules/next/dist/bin/next'

const recipes = join(root, 'examples/recipes')
const env = { ...process.env, NEXT_TELEMETRY_DISABLED: '1', DATABASE_URL: undefined }

/** @param {string} project */
export async function checkNext(project) {
  rmSync(join(project, 'my-log'), { recursive: true, force: true })
  // The command `goethe` reads the log while Next.js has it open.
  await buildNext(
    project,
    recipeOf('next/open-log.mjs').replace('open(directory', '$&, { shared: true }'),
  )
  assert.ok(!existsSync(join(project, 'my-log')), 'The build has opened the log')
  return await use(project, '--data=my-log', env)
}

/** @param {string} project */
export async function checkNextOnPostgres(project) {
  const postgres = await startTemporaryPostgres()
  try {
    // The build gets no address, so it fails if it opens the log.
    await buildNext(project, recipeOf('open-log-postgres.mjs'))
    const { address } = postgres
    return await use(project, `--postgres=${address}`, { ...env, DATABASE_URL: address })
  } finally {
    postgres.stop()
  }
}

/**
 * @param {string} project
 * @param {string} [opener] other code for open-log.mjs
 */
export async function buildNext(project, opener) {
  await install(project, packages)
  cpSync(join(recipes, 'next'), project, { recursive: true })
  if (opener !== undefined) writeFileSync(join(project, 'open-log.mjs'), opener)
  await run(process.execPath, [next, 'build'], { cwd: project, env })
}

/**
 * Runs the built project while `work` uses it.
 *
 * @template T
 * @param {string} project
 * @param {NodeJS.ProcessEnv} variables
 * @param {(origin: string, server: import('./server-process.mjs').ServerProcess) => Promise<T>} work
 */
export function withNext(project, variables, work) {
  const start = [next, 'start', '--hostname', '127.0.0.1', '--port', '0']
  const options = {
    cwd: project,
    env: { ...env, LOG_DIRECTORY: join(project, 'my-log'), ...variables },
    ready: /http:[\d./:]+(?=\s.*Ready)/s,
  }
  return withServer(start, options, (server) => work(server.ready, server))
}

/** @param {string} name */
function recipeOf(name) {
  return readFileSync(join(recipes, name), 'utf8')
}

/**
 * @param {string} project
 * @param {string} logOption tells the command `goethe` where the log is
 * @param {NodeJS.ProcessEnv} serverEnv
 */
async function use(project, logOption, serverEnv) {
  const options = { cwd: project, env: serverEnv }
  const read = [commandIn(project), 'read', 'orders', logOption, '--payload=raw']
  await withNext(project, serverEnv, async (origin, server) => {
    const appended = await fetch(`${origin}/orders`, { method: 'POST', body: 'Faust' })
    assert.equal(appended.status, 201, server.output())
    const live = await fetch(`${origin}/orders/live`, { headers: { 'last-event-id': '0' } })
    assert.match(await (await fetch(`${origin}/`)).text(), /<li>Faust<\/li>/)
    assert.match(await run(process.execPath, read, options), /^Faust/)
    const sent = live.text().catch(String)
    await server.stop()
    // Windows has no SIGTERM, and ends the process at once.
    if (process.platform !== 'win32') assert.match(await sent, /^data: .*Faust/m)
    assert.doesNotMatch(server.output(), /GOETHE_WEAK_LOCK/)
  })
  assert.match(await run(process.execPath, read, options), /^Faust/)
  return packages[0] ?? ''
}
