import { chmod, chown, mkdir, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { freePort, startServer } from '../server/server-process'
import { installDebian } from '../src/install-debian'
import { runCommand } from '../src/run-command'

export interface PostgreSqlServer {
  /** The connection string of an empty database. */
  url: string
  /** The process that starts all others. */
  pid: number
  /** Close all connections before you call this. */
  stop(): Promise<void>
}

/** Debian installs the programs of each version in a folder here. */
const versions = '/usr/lib/postgresql'

/** How many connections the pool of each client has: more of them are slower on a few cores. */
export const connectionsMax = 20

const user = 'postgres'
const startTimeoutMs = 30_000

/**
 * PostgreSQL waits for the disk, as it does by default. No checkpoint falls into a measurement,
 * and the data fits into the buffers.
 */
const settings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  max_connections: '200',
  shared_buffers: '1GB',
  fsync: 'on',
  synchronous_commit: 'on',
  max_wal_size: '8GB',
  checkpoint_timeout: '1h',
  random_page_cost: '1.1',
  jit: 'off',
}

/**
 * Starts a server with a new database in a folder of the directory, on a free port. The directory
 * and its parent must belong to the benchmark, because their rights may change.
 */
export async function startPostgreSql(
  directory: string,
  environment: Record<string, string> = {},
  ownSettings: Record<string, string> = {},
): Promise<PostgreSqlServer> {
  const programs = await programsFolder()
  const data = join(directory, 'postgresql')
  await mkdir(data)
  // PostgreSQL refuses to run as root.
  const prefix = process.getuid?.() === 0 ? await giveToUser(data) : []
  const run = (name: string, ...args: string[]) => [...prefix, join(programs, name), ...args]

  const format = ['--encoding', 'UTF8', '--locale', 'C', '--no-sync']
  const [initdb, ...initdbArgs] = run(
    'initdb',
    '--username',
    user,
    '--auth',
    'trust',
    ...format,
    data,
  )
  await runCommand(initdb!, initdbArgs, directory)

  const port = await freePort()
  const flags = Object.entries({ ...settings, ...ownSettings }).flatMap(([name, value]) => [
    '-c',
    `${name}=${value}`,
  ])
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`)
  const postgres = run('postgres', '-D', data, '-p', String(port), ...flags)
  const server = await startServer('env', [...variables, ...postgres], port)
  await untilReady(join(programs, 'pg_isready'), port)
  return {
    url: `postgresql://${user}@127.0.0.1:${port}/postgres`,
    pid: server.id,
    stop: server.stop,
  }
}

/** Returns a connection string whose transactions do not wait for the disk, to prepare data. */
export const withoutSync = (url: string) => `${url}?options=-c%20synchronous_commit%3Doff`

/** Installs PostgreSQL if it is missing, and resolves with its version. */
export async function preparePostgreSql(report: (line: string) => void): Promise<string> {
  try {
    const version = await postgreSqlVersion().catch(async () => {
      await installDebian(['postgresql'])
      return postgreSqlVersion()
    })
    report(`PostgreSQL ${version}`)
    return version
  } catch (error) {
    report(`PostgreSQL is missing: ${error instanceof Error ? error.message : String(error)}`)
    return 'missing'
  }
}

async function postgreSqlVersion(): Promise<string> {
  const text = await runCommand(join(await programsFolder(), 'postgres'), ['--version'])
  return /\d[\d.]*/.exec(text)?.[0] ?? text.trim()
}

/** Returns the folder with the programs of the newest installed version. */
export async function programsFolder(): Promise<string> {
  const installed = await readdir(versions).catch(() => [])
  const newest = installed.sort((a, b) => Number(a) - Number(b)).at(-1)
  if (newest === undefined) throw new Error("PostgreSQL is missing: install Debian's postgresql")
  return join(versions, newest, 'bin')
}

/**
 * Makes the folder belong to Debian's user for PostgreSQL, and returns the command that runs
 * another one as this user.
 */
async function giveToUser(folder: string): Promise<string[]> {
  const id = async (option: string) => Number(await runCommand('id', [option, user]))
  await chown(folder, await id('--user'), await id('--group'))
  // The user may pass through the folders of the benchmark, but not list them.
  const turn = dirname(folder)
  for (const above of [turn, dirname(turn)]) await chmod(above, 0o711)
  return ['setpriv', '--reuid', user, '--regid', user, '--init-groups', '--']
}

/** The port is open before the server answers. */
async function untilReady(pgIsReady: string, port: number) {
  const deadline = performance.now() + startTimeoutMs
  for (;;) {
    try {
      await runCommand(pgIsReady, ['--host', '127.0.0.1', '--port', String(port)])
      return
    } catch (error) {
      if (performance.now() > deadline) throw error
      await delay(50)
    }
  }
}
