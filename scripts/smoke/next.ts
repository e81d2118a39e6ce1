// Builds the Next.js recipe of docs/3-connect/recipes.md, starts it, uses it and stops it.
import assert from 'node:assert/strict'
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from '../support/run.ts'
import { startTemporaryPostgres } from '../programs/temporary-postgres.ts'
import { withBuiltServer, withCopy } from './built-output.ts'
import { commandIn, install } from './project.ts'
import { type ServerProcess, withServer } from './server-process.ts'

const packages = ['next@16.5.3', 'react@19.3.1', 'react-dom@19.3.1']
const next = 'node_modules/next/dist/bin/next'

const recipes = join(root, 'examples/recipes')
const env = { ...process.env, NEXT_TELEMETRY_DISABLED: '1', DATABASE_URL: undefined }

export async function checkNext(project: string) {
  const directory = join(project, 'my-log')
  rmSync(directory, { recursive: true, force: true })
  const withLog = { ...env, LOG_DIRECTORY: directory }
  // The command `goethe` reads the log while Next.js has it open.
  const opener = recipeOf('next/open-log.mjs').replace('open(directory', '$&, { shared: true }')
  await installNext(project, opener)
  const output = await buildNext(project, withLog)
  assert.ok(!existsSync(directory), 'The build has opened the log')
  const use = ordering(project, `--data=${directory}`)
  await withNextStart(project, withLog, use)
  await withStandalone(output, withLog, use)
  // This deletes the folder in which the last server has run.
  await buildNext(project, withLog)
  await withCopy(output, (copy) => withStandalone(copy, withLog, use))
  return packages[0] ?? ''
}

export async function checkNextOnPostgres(project: string) {
  const postgres = await startTemporaryPostgres()
  try {
    await installNext(project, recipeOf('open-log-postgres.mjs'))
    // The build gets no address, so it fails if it opens the log.
    const output = await buildNext(project)
    const withLog = { ...env, DATABASE_URL: postgres.address }
    const use = ordering(project, `--postgres=${postgres.address}`)
    await withNextStart(project, withLog, use)
    await withCopy(output, (copy) => withStandalone(copy, withLog, use))
    return packages[0] ?? ''
  } finally {
    postgres.stop()
  }
}

/** @param opener other code for open-log.mjs */
export async function installNext(project: string, opener?: string) {
  await install(project, packages)
  cpSync(join(recipes, 'next'), project, { recursive: true })
  const config = recipeOf('next/next.config.mjs').replace('{', "{ output: 'standalone',")
  writeFileSync(join(project, 'next.config.mjs'), config)
  if (opener !== undefined) writeFileSync(join(project, 'open-log.mjs'), opener)
}

/** Resolves with the folder of the standalone output. */
export async function buildNext(project: string, variables?: NodeJS.ProcessEnv) {
  await run(process.execPath, [next, 'build'], { cwd: project, env: { ...env, ...variables } })
  return join(project, '.next/standalone')
}

type Work<T> = (origin: string, server: ServerProcess) => Promise<T>

/** Runs a standalone output while `work` uses it. */
export function withStandalone<T>(output: string, variables: NodeJS.ProcessEnv, work: Work<T>) {
  return withBuiltServer(join(output, 'server.js'), { env: { ...env, ...variables } }, work)
}

function withNextStart(project: string, serverEnv: NodeJS.ProcessEnv, work: Work<void>) {
  const start = [next, 'start', '--hostname', '127.0.0.1', '--port', '0']
  const options = { cwd: project, env: serverEnv, ready: /http:[\d./:]+(?=\s.*Ready)/s }
  return withServer(start, options, (server) => work(server.ready, server))
}

function recipeOf(name: string) {
  return readFileSync(join(recipes, name), 'utf8')
}

/**
 * Returns work that appends an order and stops the server. Each server must also have the orders of the earlier ones.
 *
 * @param logOption tells the command `goethe` where the log is
 */
function ordering(project: string, logOption: string): Work<void> {
  const read = [commandIn(project), 'read', 'orders', logOption, '--payload=raw']
  const stored = async () =>
    (await run(process.execPath, read, { cwd: project, env })).match(/Faust/g)?.length
  let count = 0
  return async (origin, server) => {
    // This page loses its connection before its first event.
    const first = (await fetch(`${origin}/orders/live`)).body?.getReader()
    const [, id] = /^id: (\d+)/.exec(new TextDecoder().decode((await first?.read())?.value)) ?? []
    assert.ok(id, server.output())
    await first?.cancel()
    const appended = await fetch(`${origin}/orders`, { method: 'POST', body: 'Faust' })
    assert.equal(appended.status, 201, server.output())
    count++
    const live = await fetch(`${origin}/orders/live`, { headers: { 'last-event-id': id } })
    const page = await (await fetch(`${origin}/`)).text()
    assert.equal(page.match(/<li>Faust<\/li>/g)?.length, count)
    assert.equal(await stored(), count)
    const sent = live.text().catch(String)
    await server.stop()
    // Windows has no SIGTERM, and ends the process at once.
    if (process.platform !== 'win32')
      assert.equal((await sent).match(/^data: .*Faust/gm)?.length, 1)
    assert.equal(await stored(), count)
    assert.doesNotMatch(server.output(), /GOETHE_WEAK_LOCK/)
  }
}
