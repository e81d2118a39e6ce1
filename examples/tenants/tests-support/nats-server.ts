/** A real NATS server with JetStream in a temporary folder. It listens on a free port of 127.0.0.1. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from '../../../packages/core/tests-support/free-ports.js'
import { type TempFolder, tempFolder } from '../../../packages/core/tests-support/temp-folder.js'

/** Where Debian's package nats-server puts the program. */
const program = '/usr/sbin/nats-server'

export const hasNats: boolean = existsSync(program)

export class NatsServer {
  readonly #folder: TempFolder
  readonly #port: number
  #process: ChildProcess | undefined

  private constructor(folder: TempFolder, port: number) {
    this.#folder = folder
    this.#port = port
  }

  static async start(): Promise<NatsServer> {
    const server = new NatsServer(await tempFolder(), await freePort())
    await server.resume()
    return server
  }

  get address(): string {
    return `nats://127.0.0.1:${this.#port}`
  }

  /** Starts the server again after `kill`, with the same files. */
  async resume(): Promise<void> {
    const where = ['--addr', '127.0.0.1', '--port', String(this.#port)]
    const child = spawn(program, [...where, '--jetstream', '--store_dir', this.#folder.path], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    this.#process = child
    const said: string[] = []
    for await (const line of createInterface(child.stderr)) {
      said.push(line)
      // The server would block on a full pipe.
      if (line.includes('Server is ready')) return void child.stderr.resume()
    }
    throw new Error(`nats-server has ended:\n${said.slice(-10).join('\n')}`)
  }

  async kill(): Promise<void> {
    const running = this.#process
    this.#process = undefined
    if (running?.kill('SIGKILL')) await once(running, 'exit')
  }

  /** Removes all streams of a killed server. */
  async loseFiles(): Promise<void> {
    await rm(join(this.#folder.path, 'jetstream'), { recursive: true })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill()
    await this.#folder[Symbol.asyncDispose]()
  }
}
