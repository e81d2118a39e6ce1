// Builds the Next.js recipe of docs/3-connect/recipes.md, starts it, uses it and stops it.
import assert from 'node:assert/strict'
import { cpSync, existsSync, rmSync } from 'node:fs'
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
  await build(project, 'next/open-log.mjs')
  assert.ok(!existsSync(join(project, 'my-log')), 'The build has opened the log')
  return await use(project, '--data=my-log', env)
}

/** @param {string} project */
export async function checkNextOnPostgres(project) {
  const postgres = await startTemporaryPostgres()
  try {
    // The build gets no address, so it fails if it opens the log.
    await build(project, 'open-log-postgres.mjs')
    const { address } = postgres
    return await use(project, `--postgres=${address}`, { ...env, DATABASE_URL: address })
  } finally {
    postgres.stop()
  }
}

/**
 * @param {string} project
 * @param {string} opener the recipe that becomes open-log.mjs
 */
async function build(project, opener) {
  await install(project, packages)
  cpSync(join(recipes, 'next'), project, { recursive: true })
  cpSync(join(recipes, opener), join(project, 'open-log.mjs'))
  await run(process.execPath, [next, 'build'], { cwd: project, env })
}

/**
 * @param {string} project
 * @param {string} logOption tells the command `goethe` where the log is
 * @param {NodeJS.ProcessEnv} serverEnv
 */
async function use(project, logOption, serverEnv) {
  const options = { cwd: project, env: serverEnv }
  const read = [commandIn(project), 'read', 'orders', logOption, '--payload=raw']
  const start = [next, 'start', '--hostname', '127.0.0.1', '--port', '0']
  await withServer(start, { ...options, ready: /http:[\d./:]+\s.*Ready/s }, async (server) => {
    const [origin] = server.ready.split(/\s/)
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
