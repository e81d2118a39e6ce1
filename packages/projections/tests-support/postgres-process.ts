/** Runs a real PostgreSQL in a temporary folder; clients reach it through a socket in that folder. */
import { type ChildProcess, type SpawnOptions, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync } from 'node:fs'
import { chown } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { type TempFolder, tempFolder } from '../../core/tests-support/temp-folder.js'

/** Where Debian's package postgresql puts its programs, in a folder for each version. */
const versions = '/usr/lib/postgresql'

/** False if Debian's package postgresql is not installed. */
export const hasPostgres = existsSync(versions)

export class PostgresProcess {
  readonly #folder: TempFolder
  readonly #process: ChildProcess

  private constructor(folder: TempFolder, process: ChildProcess) {
    this.#folder = folder
    this.#process = process
  }

  /** Options for a pool or client of `pg`. */
  get connection(): { host: string; user: string; database: string } {
    return { host: this.#folder.path, user: 'postgres', database: 'postgres' }
  }

  /** The same as variables, which `pg` and psql read. */
  get environment(): Record<string, string> {
    const { host, user, database } = this.connection
    return { PGHOST: host, PGUSER: user, PGDATABASE: database }
  }

  static async start(): Promise<PostgresProcess> {
    const folder = await tempFolder()
    const programs = join(versions, readdirSync(versions).sort().at(-1)!, 'bin')
    const user = await userFor(folder.path)
    const data = join(folder.path, 'data')
    const initialize = ['--pgdata', data, '--username=postgres', '--auth=trust', '--no-sync']
    await run(join(programs, 'initdb'), initialize, user)
    const settings = ['listen_addresses=', `unix_socket_directories=${folder.path}`, 'fsync=off']
    // PostgreSQL counts the files that it inherits, and LevelDB lets children inherit those of earlier tests.
    settings.push('max_files_per_process=15000')
    const args = ['-D', data, ...settings.flatMap((setting) => ['-c', setting])]
    const process = await run(join(programs, 'postgres'), args, user, 'ready to accept connections')
    return new PostgresProcess(folder, process)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const exited = once(this.#process, 'exit')
    // Its fast shutdown: ends connections without waiting for them.
    this.#process.kill('SIGINT')
    await exited
    await this.#folder[Symbol.asyncDispose]()
  }
}

/** PostgreSQL does not run as root. Debian's package has created a user for it. */
async function userFor(folder: string): Promise<SpawnOptions> {
  if (process.getuid?.() !== 0) return {}
  const [uid, gid] = ['-u', '-g'].map((option) =>
    Number(execFileSync('id', [option, 'postgres'], { encoding: 'utf8' })),
  )
  await chown(folder, uid!, gid!)
  return { uid: uid!, gid: gid! }
}

/** Resolves when the program prints a line with `mark`, or without one when it has ended. */
async function run(
  program: string,
  args: string[],
  options: SpawnOptions,
  mark?: string,
): Promise<ChildProcess> {
  const child = spawn(program, args, { ...options, stdio: ['ignore', 'ignore', 'pipe'] })
  const exited = once(child, 'exit')
  const said: string[] = []
  for await (const line of createInterface(child.stderr!)) {
    said.push(line)
    if (mark === undefined || !line.includes(mark)) continue
    // Continue to read its output, because it would block on a full pipe.
    child.stderr!.resume()
    return child
  }
  const [code] = (await exited) as [number | null]
  if (mark === undefined && code === 0) return child
  throw new Error(`${program} ended with ${code}:\n${said.slice(-10).join('\n')}`)
}
