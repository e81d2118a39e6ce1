// Mounts the log in Next.js, Nuxt and Bun with the recipes of docs/3-connect/serving.md, and runs the checks of every host.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { withBuiltServer, withCopy } from '../smoke/built-output.ts'
import { buildNext, installNext, withStandalone } from '../smoke/next.ts'
import { fetchRuntime } from '../smoke/runtimes.ts'
import { type ServerProcess, withServer } from '../smoke/server-process.ts'
import { run } from '../support/run.ts'
import { hostChecks } from './host-checks.ts'
import { HostClient } from './host-client.ts'
import { newProject, recipe, writeFiles } from './project.ts'

const ordersPath = '/admin/log/v1/topics/orders/events'
const pathsWithMiddleware = ['/orders', ordersPath]

export async function checkMountInNext(folder: string) {
  const project = await newProject(folder, 'next', [])
  await installNext(project)
  // Middleware waits for the whole body, so it must not see the check of a writer that leaves.
  writeFiles(project, {
    'proxy.js': `export function proxy() {}
      export const config = { matcher: ${JSON.stringify(pathsWithMiddleware)} }`,
  })
  const variables = { ADMIN_SESSION: 'admin', LOG_DIRECTORY: join(project, 'my-log') }
  return withCopy(await buildNext(project), async (copy) => {
    await withStandalone(copy, variables, checkCutBodies)
    return withStandalone(copy, variables, checkHost)
  })
}

/** The recipes must store a body whole, or refuse it. */
async function checkCutBodies(origin: string) {
  const headers = { cookie: 'session=admin' }
  const wholeBytes = 8 * 1024 * 1024
  for (const path of pathsWithMiddleware) {
    const post = (bytes: number) =>
      fetch(origin + path, { method: 'POST', headers, body: 'x'.repeat(bytes) })
    assert.ok((await post(wholeBytes)).ok)
    assert.equal((await post(12_000_000)).status, 413)
  }
  const feed = await fetch(origin + ordersPath, {
    headers: { accept: 'application/x-ndjson', ...headers },
  })
  const lines = (await feed.text()).trim().split('\n')
  assert.deepEqual(
    lines.map((line) => JSON.parse(line).payload.length),
    [wholeBytes, wholeBytes],
  )
}

export async function checkMountInNuxt(folder: string) {
  const project = await newProject(folder, 'nuxt', ['nuxt@4.8.0'])
  for (const name of ['middleware', 'utils'])
    mkdirSync(join(project, 'server', name), { recursive: true })
  writeFiles(project, {
    'nuxt.config.js': recipe('docs/3-connect/serving.md', 'defineNuxtConfig'),
    'server/middleware/log.js': recipe('docs/3-connect/serving.md', 'defineEventHandler'),
    'server/utils/open-log.mjs': recipe('docs/3-connect/recipes.md', 'LOG_DIRECTORY'),
    'server/utils/login.js':
      "export const isAdmin = ({ headers }) => headers.cookie === 'session=admin'",
  })
  const env = {
    ...process.env,
    NUXT_TELEMETRY_DISABLED: '1',
    LOG_DIRECTORY: join(project, 'my-log'),
  }
  await run(process.execPath, ['node_modules/nuxt/bin/nuxt.mjs', 'build'], { cwd: project, env })
  return withCopy(join(project, '.output'), (copy) =>
    withBuiltServer(join(copy, 'server/index.mjs'), { env }, checkHost),
  )
}

export async function checkMountInBun(folder: string) {
  const { file, args } = await fetchRuntime('bun')
  const project = await newProject(folder, 'bun', [])
  writeFiles(project, {
    'app.ts': `import { openLog } from 'goethe'
      import { createHandler } from 'goethe/server'
      const log = await openLog('./my-log')
      const isAdmin = ({ headers }) => headers.get('cookie') === 'session=admin'
      ${recipe('docs/3-connect/serving.md', 'Bun.serve').replace('serve({', "$& hostname: '127.0.0.1', port: 0,")}
      process.once('SIGTERM', () => handler.close().then(() => server.stop()).then(() => log.close()))
      console.log(server.url.origin)`,
  })
  const env = { ...process.env, DO_NOT_TRACK: '1' }
  const options = { program: file, cwd: project, env, ready: /http:\S+(?=\n)/ }
  return withServer([...args, 'app.ts'], options, (server) => checkHost(server.ready, server))
}

async function checkHost(origin: string, server: ServerProcess) {
  const client = new HostClient(origin)
  try {
    for (const [title, check] of Object.entries(hostChecks)) {
      const late = once(AbortSignal.timeout(120_000), 'abort').then(() => assert.fail('It hangs'))
      await Promise.race([check(client, server.stop), late]).catch((cause) => {
        throw new Error(`"${title}" has failed: ${cause.stack}\n${server.output()}`, { cause })
      })
    }
  } finally {
    client.close()
  }
  assert.doesNotMatch(server.output(), /error|warn/i)
  return `${Object.keys(hostChecks).length} checks`
}
