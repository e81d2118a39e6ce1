import { connect } from '@goethe/client'
import { connect as connectWeb } from '@goethe/client/web'
import type { EventLog, EventLogApi } from '@goethe/core'
import { TcpProxy } from '../../../packages/client/tests-support/tcp-proxy.js'
import { TestServer } from '../../../packages/client/tests-support/test-server.js'
import { WebServer } from '../../../packages/client/tests-support/web-server.js'
import { MemoryWay } from './memory.js'
import type { Way, WayOptions } from './way.js'

/** No machine is too slow for these timeouts, and retries come as soon as they may. */
const clientOptions = { deadlineMs: 600_000, connectTimeoutMs: 600_000, random: () => 0 }

/** A client of a server in this process. Its connections break, and the server crashes. */
export class ServedWay implements Way {
  readonly isRemote = true
  readonly reordersResponses = true
  log!: EventLogApi
  readonly #behind: MemoryWay
  #server: TestServer | WebServer | undefined
  #proxy: TcpProxy | undefined

  constructor(
    private readonly protocol: 'grpc' | 'http',
    options: WayOptions,
  ) {
    this.#behind = new MemoryWay(options)
  }

  get embedded(): EventLog {
    return this.#behind.log
  }

  get forTransfers(): EventLogApi {
    return this.protocol === 'grpc' ? this.log : this.embedded
  }

  async interrupt(): Promise<void> {
    this.#behind.crash()
    this.#proxy!.refuse()
    this.#proxy!.cut()
    await this.#server!.stop(0)
    await this.#behind.reopen()
    this.#proxy!.target = await this.#serve()
    this.#proxy!.heal()
  }

  disconnect(): void {
    this.#proxy!.cut()
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return this.#behind.storedBytes()
  }

  async reopen(how?: 'empty'): Promise<void> {
    await this.close()
    await this.#behind.reopen(how)
    this.#proxy = await TcpProxy.start(await this.#serve())
    this.log =
      this.protocol === 'grpc'
        ? connect(this.#proxy.address, clientOptions)
        : (connectWeb(
            `http://127.0.0.1:${this.#proxy.port}`,
            clientOptions,
          ) as unknown as EventLogApi)
    // A client gives up at once if its first connection fails.
    await this.log.topics()
  }

  async close(): Promise<void> {
    await this.log?.close()
    await this.#proxy?.stop()
    await this.#server?.stop(0)
    await this.#behind.close()
  }

  /** Returns the port. */
  async #serve(): Promise<number> {
    const server = await (this.protocol === 'grpc' ? TestServer : WebServer).start(this.embedded)
    this.#server = server
    return 'port' in server ? server.port : Number(new URL(server.url).port)
  }
}
