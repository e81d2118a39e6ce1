// Runs goethe/postgres in workerd, the runtime of Cloudflare Workers.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { builtinModules, createRequire } from 'node:module'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { withServer } from '../smoke/server-process.ts'
import { startTemporaryPostgres } from '../programs/temporary-postgres.ts'
import { copyPrograms, newProject, recipe, writeFiles } from './project.ts'

const workerd = 'workerd@1.20270101.1'

export async function checkWorkerd(folder: string) {
  const project = await newProject(folder, 'workerd', [workerd, 'esbuild@0.28.2', 'pg@8.23.1'])
  writeFiles(project, { 'recipe.mjs': recipe('docs/reference/platforms.md', 'async fetch(') })
  copyPrograms(project, 'workerd-workflow.mjs')
  const postgres = await startTemporaryPostgres()
  // A Worker cannot connect to the socket in PostgreSQL's folder.
  const relay = createServer((socket) =>
    pipeline(socket, connect(postgres.socket), socket, () => undefined),
  )
  try {
    await once(relay.listen(0, '127.0.0.1'), 'listening')
    const { port } = relay.address() as AddressInfo
    writeFiles(project, {
      'config.capnp': config(`postgres://postgres@127.0.0.1:${port}/postgres`),
    })
    await assertAnswers(project, 'recipe.mjs', { Faust: '{"order":1}', Egmont: '{"order":2}' })
    await assertAnswers(project, 'workerd-workflow.mjs', {
      Faust: 'Faust is packed',
      Egmont: 'Egmont is packed',
    })
    return workerd
  } finally {
    relay.close()
    postgres.stop()
  }
}

/**
 * Bundles a Worker, starts it and sends it requests. A second request fails if it uses what the first one has left.
 *
 * @param answers by the bodies of their requests
 */
async function assertAnswers(project: string, file: string, answers: Record<string, string>) {
  const require = createRequire(join(project, 'package.json'))
  await require('esbuild').build({
    entryPoints: [join(project, file)],
    outfile: join(project, 'worker.js'),
    bundle: true,
    format: 'esm',
    platform: 'neutral',
    mainFields: ['module', 'main'],
    conditions: ['workerd', 'worker', 'browser'],
    external: ['cloudflare:*', 'node:*', ...builtinModules],
    // `pg` requires modules of Node.js.
    banner: { js: "const require = process.getBuiltinModule('module').createRequire('/')" },
  })
  const options = {
    program: require('workerd').default,
    cwd: project,
    ready: /(?<="port":)\d+(?=\D)/,
  }
  await withServer(
    ['serve', 'config.capnp', '--verbose', '--control-fd=1'],
    options,
    async (server) => {
      for (const [body, expected] of Object.entries(answers)) {
        const request = { method: 'POST', body, signal: AbortSignal.timeout(60_000) }
        const answer = await fetch(`http://127.0.0.1:${server.ready}`, request).then(
          (one) => one.text(),
          String,
        )
        assert.equal(answer, expected, `${file} has answered: ${answer}\n${server.output()}`)
      }
    },
  )
}

/** The Worker can reach only this machine. */
function config(database: string) {
  return `using Workerd = import "/workerd/workerd.capnp";
    const config :Workerd.Config = (
      services = [
        (name = "internet", network = (allow = ["127.0.0.1/32"])),
        (name = "main", worker = (
          modules = [(name = "worker.js", esModule = embed "worker.js")],
          compatibilityDate = "2026-12-01",
          compatibilityFlags = ["nodejs_compat"],
          bindings = [(name = "DATABASE_URL", text = "${database}")]
        ))
      ],
      sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "main")]
    );`
}
