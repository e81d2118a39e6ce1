/** The one PostgreSQL that all contestants share, and the delays that make it seem far away. */
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { startPostgreSql } from '../events/postgresql-server'
import { slowSync } from '../everyday/slow-sync'
import { freePort, startServer } from '../server/server-process'
import { sharedServerVariable } from '../src/meter'
import { runCommand } from '../src/run-command'
import type { Scenario } from '../src/scenario'
import { serverVariable } from './database'

const proxySource = fileURLToPath(new URL('../postgres/delay-proxy.c', import.meta.url))

/** Syncs are slow while this file exists, so the server needs no restart and keeps its buffers. */
const switchIn = (directory: string): string => resolve(directory, 'syncs-are-slow')

let proxyUrl = ''

/** Starts the server, and resolves with the function that stops it. The delays need Linux and a C compiler. */
export async function serve(
  directory: string,
  selected: readonly Scenario[],
): Promise<() => Promise<void>> {
  const environments = new Set(selected.map(({ environment }) => environment))
  const needsDelays = environments.has(withDelays)
  const folder = join(directory, 'server')
  await mkdir(folder)
  const preloaded = needsDelays
    ? { ...(await slowSync(directory)), SLOW_SYNC_SWITCH: switchIn(directory) }
    : {}
  const server = await startPostgreSql(folder, preloaded)
  process.env[serverVariable] = server.url
  process.env[sharedServerVariable] = String(server.pid)
  if (!needsDelays && !environments.has(withDistance)) return () => server.stop()

  const program = resolve(directory, 'delay-proxy')
  await runCommand('cc', ['-O2', '-pthread', proxySource, '-o', program])
  const url = new URL(server.url)
  const port = await freePort()
  const proxy = await startServer(program, [String(port), url.port], port)
  url.port = String(port)
  proxyUrl = url.href
  return async () => {
    await proxy.stop()
    await rm(switchIn(directory), { force: true })
    await server.stop()
  }
}

/** The environment of a scenario without delays. */
export async function withoutDelays(directory: string): Promise<Record<string, string>> {
  await rm(switchIn(directory), { force: true })
  return {}
}

/** The environment of a scenario in which each sync and each round trip takes 1 ms longer. */
export async function withDelays(directory: string): Promise<Record<string, string>> {
  await writeFile(switchIn(directory), '')
  return { [serverVariable]: proxyUrl }
}

/** The environment of a scenario in which only each round trip takes 1 ms longer. */
export async function withDistance(directory: string): Promise<Record<string, string>> {
  await rm(switchIn(directory), { force: true })
  return { [serverVariable]: proxyUrl }
}
