/** A real PostgreSQL in a temporary folder, for tests. It listens on a free port of 127.0.0.1. */
import { type ChildProcess, type SpawnOptions, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { chown } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from '../../core/tests-support/free-ports.js'
import { type TempFolder, tempFolder } from '../../core/tests-support/temp-folder.js'

/** Where Debian's package postgresql puts its programs, in a folder for each version. */
const versions = '/usr/lib/postgresql'

/** The folder with `initdb` and `postgres`. GOETHE_TEST_POSTGRES_BIN names that of another version. */
export const postgresPrograms: string | undefined =
  process.env['GOETHE_TEST_POSTGRES_BIN'] ??
  (existsSync(versions) ? join(versions, readdirSync(versions).sort().at(-1)!, 'bin') : undefined)

export const hasPostgres: boolean = postgresPrograms !== undefined

export class PostgresServer {
  readonly port: number
  readonly folder: string
  readonly #temporary: TempFolder
  readonly #settings: readonly string[]
  #process: ChildProcess | undefined

  private constructor(temporary: TempFolder, port: number, settings: readonly string[]) {
    this.#temporary = temporary
    this.folder = join(temporary.path, 'data')
    this.port = port
    this.#settings = settings
  }

  /**
   * `settings` are such as 'fsync=on'; by default the server does not sync. `fill` replaces `initdb`, as for a
   * standby.
   */
  static async start(
    settings: readonly string[] = [],
    fill: (folder: string) => Promise<unknown> = initialize,
  ): Promise<PostgresServer> {
    const server = new PostgresServer(await serverFolder(), await freePort(), settings)
    await fill(server.folder)
    await server.resume()
    return server
  }

  get address(): string {
    return `postgres://postgres@127.0.0.1:${this.port}/postgres`
  }

  /** The address as the variables that `pg` and psql read. */
  get environment(): Record<string, string> {
    return {
      PGHOST: '127.0.0.1',
      PGPORT: String(this.port),
      PGUSER: 'postgres',
      PGDATABASE: 'postgres',
    }
  }

  /** Starts the server again after `stop`. */
  async resume(): Promise<void> {
    const settings = [
      'listen_addresses=127.0.0.1',
      `port=${this.port}`,
      'unix_socket_directories=',
      'fsync=off',
      // PostgreSQL counts the files that it inherits, and LevelDB lets children inherit those of earlier tests.
      'max_files_per_process=15000',
      ...this.#settings,
    ]
    const args = ['-D', this.folder, ...settings.flatMap((setting) => ['-c', setting])]
    this.#process = await runProgram(join(postgresPrograms!, 'postgres'), args, /ready to accept/)
  }

  /** 'crash' ends the server without writing what it has in memory. */
  async stop(how: 'fast' | 'crash' = 'fast'): Promise<void> {
    const running = this.#process
    this.#process = undefined
    if (running === undefined || running.exitCode !== null) return
    const exited = once(running, 'exit')
    running.kill(how === 'fast' ? 'SIGINT' : 'SIGQUIT')
    await exited
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop('crash')
    await this.#temporary[Symbol.asyncDispose]()
  }
}

let template: Promise<string> | undefined

/**
 * A `fill` that copies the files of one `initdb`, which takes a tenth of the time. All such servers of a process have
 * the same system identifier, so the log takes them for one server. The template goes with the temporary folder of the run.
 */
export async function copyTemplate(folder: string): Promise<void> {
  template ??= serverFolder().then(async ({ path }) => {
    await initialize(join(path, 'data'))
    return join(path, 'data')
  })
  await runProgram('cp', ['-a', await template, folder])
}

async function serverFolder(): Promise<TempFolder> {
  const temporary = await tempFolder()
  const { uid, gid } = serverUser()
  if (uid !== undefined) await chown(temporary.path, uid, gid!)
  return temporary
}

/** The collation orders text unlike its bytes, as in most databases. PostgreSQL 14 cannot use ICU for that. */
function initialize(folder: string): Promise<unknown> {
  const initdb = join(postgresPrograms!, 'initdb')
  const hasIcu = execFileSync(initdb, ['--help'], { encoding: 'utf8' }).includes('--icu-locale')
  const locale = ['--encoding=UTF8', '--locale=C']
  if (hasIcu) locale.push('--locale-provider=icu', '--icu-locale=en')
  const args = ['--pgdata', folder, '--username=postgres', '--auth=trust', '--no-sync', ...locale]
  return runProgram(initdb, args)
}

/** A large process needs a while to start a program, so it asks only once. */
let user: Pick<SpawnOptions, 'uid' | 'gid'> | undefined

/** PostgreSQL does not run as root. Debian's package has created a user for it. */
export function serverUser(): Pick<SpawnOptions, 'uid' | 'gid'> {
  if (process.getuid?.() !== 0) return {}
  const idOf = (option: string): number =>
    Number(execFileSync('id', [option, 'postgres'], { encoding: 'utf8' }))
  return (user ??= { uid: idOf('-u'), gid: idOf('-g') })
}

/** Runs a program as the server's user. Resolves when it prints a line with `mark`, or without one when it has ended. */
export async function runProgram(
  program: string,
  args: string[],
  mark?: RegExp,
): Promise<ChildProcess> {
  const child = spawn(program, args, {
    ...serverUser(),
    cwd: '/',
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const exited = once(child, 'exit')
  const said: string[] = []
  for await (const line of createInterface(child.stderr!)) {
    said.push(line)
    if (mark?.test(line) !== true) continue
    // Continue to read its output, because it would block on a full pipe.
    child.stderr!.resume()
    return child
  }
  const [code] = (await exited) as [number | null]
  if (mark === undefined && code === 0) return child
  throw new Error(`${program} ended with ${code}:\n${said.slice(-10).join('\n')}`)
}
