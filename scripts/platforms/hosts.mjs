// Mounts the log in Next.js and in Bun with the recipes of docs/3-connect/serving.md, and runs the checks of every host.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { buildNext, withNext } from '../smoke/next.mjs'
import { fetchRuntime } from '../smoke/runtimes.mjs'
import { withServer } from '../smoke/server-process.mjs'
import { hostChecks } from './host-checks.mjs'
import { HostClient } from './host-client.mjs'
import { newProject, recipe, writeFiles } from './project.mjs'

/** @param {string} folder */
export async function checkMountInNext(folder) {
  const project = await newProject(folder, 'next', [])
  await buildNext(project)
  return withNext(project, { ADMIN_SESSION: 'admin' }, checkHost)
}

/** @param {string} folder */
export async function checkMountInBun(folder) {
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

/**
 * @param {string} origin
 * @param {import('../smoke/server-process.mjs').ServerProcess} server
 */
async function checkHost(origin, server) {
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
