/** A real pgbouncer in transaction mode, in front of a test's server. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '../../core/tests-support/free-ports.js'
import { type PostgresServer, hasPostgres, runProgram } from './postgres-server.js'

const program = '/usr/sbin/pgbouncer'

export const hasPgbouncer: boolean = hasPostgres && existsSync(program)

export class Pgbouncer {
  readonly address: string
  readonly #process: ChildProcess

  private constructor(address: string, process: ChildProcess) {
    this.address = address
    this.#process = process
  }

  /** All clients share two connections of `user`, in turn, so no statement can count on the connection before it. */
  static async start(server: PostgresServer, user: string): Promise<Pgbouncer> {
    const port = await freePort()
    const file = join(server.folder, 'pgbouncer.ini')
    const settings = [
      '[databases]',
      `postgres = host=127.0.0.1 port=${server.port} user=${user}`,
      '[pgbouncer]',
      'listen_addr = 127.0.0.1',
      `listen_port = ${port}`,
      'unix_socket_dir =',
      'auth_type = any',
      `admin_users = ${user}`,
      'pool_mode = transaction',
      'default_pool_size = 2',
      'server_round_robin = 1',
    ]
    await writeFile(file, settings.join('\n'))
    const process = await runProgram(program, [file], /process up/)
    return new Pgbouncer(`postgres://${user}@127.0.0.1:${port}/postgres`, process)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const exited = once(this.#process, 'exit')
    this.#process.kill('SIGKILL')
    await exited
  }
}
