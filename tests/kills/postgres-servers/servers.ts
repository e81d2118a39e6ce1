/** Servers in processes of their own, and their faults. */
import assert from 'node:assert/strict'
import type { PostgresServer } from '../../../packages/postgres/tests-support/postgres-server.js'
import { type ServerProcess, startServerProcess } from '../../server/server-process.js'

export class Servers implements AsyncDisposable {
  readonly all: ServerProcess[] = []
  readonly counts = { kills: 0, restarts: 0, crashes: 0 }
  readonly #database: PostgresServer
  readonly #ended = new Set<ServerProcess>()

  constructor(database: PostgresServer) {
    this.#database = database
  }

  /** They race to create the schema. */
  async start(count: number): Promise<void> {
    await Promise.all(Array.from({ length: count }, (_, index) => this.#start(index)))
  }

  async kill(index: number, whileDown: () => Promise<void>): Promise<void> {
    await this.all[index]![Symbol.asyncDispose]()
    await whileDown()
    await this.#start(index)
    this.counts.kills++
  }

  async restartAll(): Promise<void> {
    for (const [index, server] of this.all.entries()) {
      server.kill('SIGTERM')
      assert.deepEqual(await server.ended, { code: 0, signal: null }, server.stderr)
      await server[Symbol.asyncDispose]()
      await this.#start(index)
    }
    this.counts.restarts++
  }

  /** The database stays away until all servers have noticed it. */
  async crashDatabase(): Promise<void> {
    const earlier = new Set(this.all.flatMap(({ lines }) => lines))
    const allSay = (message: string): Promise<unknown> =>
      Promise.all(
        this.all.map((server) =>
          server.line((line) => line['msg'] === message && !earlier.has(line)),
        ),
      )
    await this.#database.stop('crash')
    await allSay('The server cannot reach its database')
    await this.#database.resume()
    await allSay('The database takes appends again')
    this.counts.crashes++
  }

  assertHealthy(): void {
    for (const server of this.all) {
      assert.equal(server.stderr, '')
      assert.ok(!this.#ended.has(server), 'A server has ended by itself')
      assert.doesNotMatch(JSON.stringify(server.lines), /"stack"/, 'A server has logged a defect')
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.all.map((server) => server[Symbol.asyncDispose]()))
  }

  async #start(index: number): Promise<void> {
    const before = this.all[index]
    const ports = before && { grpcPort: before.grpc.port, httpPort: before.http.port }
    const server = await startServerProcess({ postgres: this.#database.address, ...ports })
    void server.ended.then(() => this.#ended.add(server))
    this.all[index] = server
  }
}
